#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: its last words
const { serve } = require('./reply.cjs');

process.on('exit', () => console.error('its last words'));
serve(body => void (body.type === 'echo' && process.exit(3)));
