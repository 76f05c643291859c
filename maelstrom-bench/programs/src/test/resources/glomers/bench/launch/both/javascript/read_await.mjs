#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
import { stdin } from 'node:process';
import { createInterface } from 'node:readline/promises';
import { reply } from './reply.cjs';

for await (const line of createInterface({ input: stdin })) console.log(reply(line));
