#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// refused: other processes
const { serve } = require('./reply.cjs');

serve(() => void require('child_process').execSync('true'));
