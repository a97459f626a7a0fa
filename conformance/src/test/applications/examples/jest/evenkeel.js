const { spawn } = require("node:child_process");
const { createInterface } = require("node:readline");

// Starts an in-memory server on a free port. The server exits with Jest.
module.exports = async () => {
  const flags = ["--port", "0", "--in-memory", "--exit-with-parent"];
  const server = spawn("evenkeel", ["start", ...flags], { stdio: ["ignore", "pipe", "inherit"] });
  const endpoint = await new Promise((resolve, reject) => {
    server.on("error", reject);
    server.on("exit", (code) => reject(new Error(`evenkeel ended with code ${code}`)));
    createInterface({ input: server.stdout }).on("line", (line) => {
      const [name, value] = line.trim().split(/\s+/);
      if (name === "endpoint") resolve(value);
    });
  });
  // The AWS SDK reads these variables, so the code under test needs no other settings.
  process.env.AWS_ENDPOINT_URL_DYNAMODB = endpoint;
  process.env.AWS_REGION = "local";
  process.env.AWS_ACCESS_KEY_ID = process.env.AWS_SECRET_ACCESS_KEY = "any";
  // Let Jest exit without waiting for the server.
  server.unref();
  server.stdout.unref();
};
