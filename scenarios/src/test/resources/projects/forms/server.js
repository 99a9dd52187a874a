// Stores the notes of a form. It knows only the name notes.example. With BROKEN, a restart loses its routes.
const fs = require('node:fs');
const isBroken = process.env.BROKEN === 'true' && fs.existsSync('started');
fs.writeFileSync('started', '');
const notes = [];

require('node:http').createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const form = new URLSearchParams(body);
  if (request.headers.host !== 'notes.example' || isBroken) {
    response.statusCode = 404;
  } else if (request.method === 'GET') {
    response.write(JSON.stringify(notes));
  } else if (request.headers['content-type'] !== 'application/x-www-form-urlencoded') {
    response.statusCode = 415;
  } else if (request.url === '/login') {
    response.write('a+b&c');
  } else if (form.get('token') === 'a+b&c' && form.get('x=y.z') === 'ü &=') {
    notes.push(form.get('note[text]'));
  } else {
    response.statusCode = 400;
  }
  response.end();
}).listen(8080);
