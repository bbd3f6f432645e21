package io.nodewright.operator.permissions;

/// One verb on one resource, as checked by a SelfSubjectAccessReview.
///
/// @param name the object's name; empty for all objects
record Permission(String group, String resource, String verb, String namespace, String name) {}
