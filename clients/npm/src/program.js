const fs = require('node:fs');
const path = require('node:path');

/**
 * Returns the path of the executable: EVENKEEL_PROGRAM, the build of an installation from Git, or a platform package.
 * @returns {string}
 */
function findProgram() {
  if (process.env.EVENKEEL_PROGRAM) {
    return process.env.EVENKEEL_PROGRAM;
  }
  const built = path.join(__dirname, '..', 'bundle', 'evenkeel');
  if (fs.existsSync(built)) {
    return built;
  }
  const platform = `${process.platform}-${process.arch}`;
  for (const name of [platform, 'portable']) {
    try {
      return path.join(path.dirname(require.resolve(`@evenkeel/${name}/package.json`)), 'evenkeel');
    } catch {
      // This package is not installed.
    }
  }
  throw new Error(
    `no Evenkeel executable is installed for ${platform}; ` +
      'install the package for this platform or the portable one, or set EVENKEEL_PROGRAM. ' +
      'If you installed from Git, install again and allow npm to run the script that builds Evenkeel',
  );
}

module.exports = { findProgram };
