// Appends the body of each request to a file, and syncs it: node service.js ADDRESS.
const fs = require("node:fs/promises");
const http = require("node:http");
const { text } = require("node:stream/consumers");

fs.open("items", "a").then((file) => {
  const server = http.createServer(async (request, response) => {
    await file.appendFile(`${JSON.stringify(JSON.parse(await text(request)))}\n`);
    await file.sync();
    response.end("stored\n");
  });
  server.listen(18080, process.argv[2]);
});
