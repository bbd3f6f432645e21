#!/usr/bin/env bash
[[ -e /etc/bank-2 ]] && exit 0
echo '<em>bank 2</em> is empty' >&2
exit 1
