#!/usr/bin/env bash
echo "Flashing <em>bank 1</em> with $(cat "$SKYHOOK_DIR/configmaps/options")"
until [[ -e /etc/bank-1 ]]; do sleep 0.2; done
echo 'Flashing bank 2'
until [[ -e /etc/bank-2 ]]; do sleep 0.2; done
