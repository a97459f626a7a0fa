/**
 * A misspelt option would silently weaken a test.
 * @param {string} owner
 * @param {object} options
 * @param {string[]} known
 */
function rejectUnknown(owner, options, known) {
  if (typeof options !== 'object' || options === null) {
    throw new TypeError(`the options of ${owner} must be an object`);
  }
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw new TypeError(`${owner} has no option '${unknown}'; use ${known.join(', ')}`);
  }
}

module.exports = { rejectUnknown };
