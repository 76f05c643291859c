#!/bin/sh
# bench: -w echo --node-count 1 --time-limit 2
cd "$(dirname "$0")" && exec npm start --silent --no-update-notifier
