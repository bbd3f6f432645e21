/// The deprecated Skyhook API group: conversion to the current kinds, admission rules, and the
/// patches that adopt and prune a Skyhook operator's state. Pure functions, shared by the operator
/// and the kubectl plugin.
@NullMarked
package io.nodewright.api.legacy;

import org.jspecify.annotations.NullMarked;
