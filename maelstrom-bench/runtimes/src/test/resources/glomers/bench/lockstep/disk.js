#!/usr/bin/env node
// Keeps all values in a file. With the argument "forget" it does not wait until they are on the disk.
const fs = require('fs');

let me, file, values = [];
require('readline').createInterface({ input: process.stdin }).on('line', async line => {
  const { src, body } = JSON.parse(line), reply = {};
  switch (body.type) {
    case 'init':
      me = body.node_id;
      if (fs.existsSync('values')) values = fs.readFileSync('values', 'utf8').split('\n').slice(0, -1).map(Number);
      file = await fs.promises.open('values', 'a');
      break;
    case 'broadcast':
      values.push(body.message);
      await file.write(body.message + '\n');
      if (!process.argv.includes('forget')) await file.sync();
      break;
    case 'read': reply.messages = values;
  }
  console.log(JSON.stringify({ src: me, dest: src, body: { ...reply, type: body.type + '_ok', in_reply_to: body.msg_id } }));
});
