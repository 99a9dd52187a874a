// Appends each event to a journal file. Without SYNC=true, it answers before the event is on the disk.
const fs = require('node:fs');
const http = require('node:http');

const sync = process.env.SYNC === 'true';
const journal = fs.openSync('journal.txt', 'a');
if (sync) {
  fs.fsyncSync(fs.openSync('.', 'r')); // the name of a new file
}

http.createServer(async (request, response) => {
  if (request.method === 'POST') {
    const event = Buffer.concat(await request.toArray());
    // A power failure can tear the last line, so each event begins a new one.
    fs.writeSync(journal, `\n${event};`);
    if (sync) {
      fs.fdatasyncSync(journal);
    }
    response.end();
  } else {
    const lines = fs.readFileSync('journal.txt', 'utf8').replaceAll('\0', '\n').split('\n');
    response.end(JSON.stringify(lines.filter(line => line.endsWith(';')).map(line => line.slice(0, -1))));
  }
}).listen(8080);
