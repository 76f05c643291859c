#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { serve } from './reply.cjs';

const { subtle } = crypto.webcrypto;
serve(async () => {
  const digest = await subtle.digest('SHA-256', Buffer.from('words'));
  const key = await subtle.importKey('raw', digest, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  await subtle.sign('HMAC', key, await promisify(crypto.pbkdf2)('a', 'b', 5000, 8, 'sha1'));
  await promisify(crypto.randomBytes)(4);
  await new Blob(['words']).text();
  await WebAssembly.instantiate(Buffer.from('\0asm\x01\0\0\0'));
});
