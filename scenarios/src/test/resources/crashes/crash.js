// Fails in the way that its argument names, after a second.
const assert = require('assert'), { EventEmitter } = require('events');
const ways = {
  throws() { null.write(); },
  rejects() { Promise.reject(new RangeError('no such order')); },
  emits() { new EventEmitter().emit('error', Object.assign(new Error('connection lost'), { code: 'ECONNRESET' })); },
  throwsText() { throw 'out of stock'; },
  asserts() { assert(1 < 0, 'the balance is negative'); },
  logsAssertion() { try { assert.equal(1, 2, 'the totals differ'); } catch (e) { console.error('request failed', e); } },
  logs() { try { null.write(); } catch (e) { console.error(e); } },
  logsAndExits() { ways.logs(); process.exit(1); },
  aborts() { process.abort(); },
};
setTimeout(ways[process.argv[2]], 1000);
