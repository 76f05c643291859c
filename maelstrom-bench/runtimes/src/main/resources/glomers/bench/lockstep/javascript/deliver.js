// Delivers input to a stream as a pipe does.
'use strict';

/**
 * Pushes data, and keeps the stream reading if a listener throws, because the node may survive the exception.
 *
 * @param {import('stream').Readable} stream
 * @param {Buffer} data
 * @returns {void}
 */
exports.deliver = (stream, data) => {
  try {
    stream.push(data);
  } catch (error) {
    stream.read(0);
    throw error;
  }
};
