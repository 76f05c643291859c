require('assert').equal(JSON.parse(require('fs').readFileSync('package.json')).private, true);
require('../reply.cjs').serve(() => {});
