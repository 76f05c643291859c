// Starts its IDs with a random prefix, which two nodes rarely share.
const prefix = Math.floor(Math.random() * 200);
let count = 0;
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === 'generate') reply.id = `${prefix}-${count++}`;
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
