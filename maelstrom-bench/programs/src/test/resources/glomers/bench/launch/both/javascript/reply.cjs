// What the programs beside it have in common: the answer to a request, and the usual way to read requests.
exports.reply = (line, more = {}) => {
  const { src, dest, body } = JSON.parse(line);
  const echo = 'echo' in body ? { echo: body.echo } : {};
  return JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...echo, ...more } });
};

/** Answers each request when an action is done, with what that returns. */
exports.serve = action =>
  require('readline')
    .createInterface({ input: process.stdin })
    .on('line', async line => console.log(exports.reply(line, await action(JSON.parse(line).body))));
