#!/usr/bin/env node
// bench: -w echo --node-count 2 --time-limit 2
const node = require('child_process').spawn(process.execPath, ['node.js'], { cwd: __dirname + '/launched', stdio: 'inherit' });
node.on('exit', status => process.exit(status));
