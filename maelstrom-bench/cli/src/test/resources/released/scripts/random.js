// Generates IDs from so few random numbers that two of them are soon equal.
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === 'generate') reply.id = Math.floor(Math.random() * 4);
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
