// Answers only its health check, and only under the name localhost.
require('node:http').createServer((request, response) => {
  response.statusCode = !request.headers.host.startsWith('localhost') ? 400 : request.url === '/healthz' ? 200 : 404;
  response.end('ok');
}).listen(process.env.PORT, '0.0.0.0');
