// Generates code samples of a request for the AWS CLI and the SDKs.

/** @typedef {{ operation: string, body: Record<string, any> }} Request */

/** @param {string} name such as `BatchGetItem` @param {string} between */
const lower = (name, between) =>
  name.replace(/(?<=[a-z])(?=[A-Z])/g, between).toLowerCase();

/** Quotes any string for the shell. @param {string} text */
const shell = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/**
 * Formats a literal for a language whose lists and maps resemble JSON.
 *
 * @param {any} value
 * @param {{ words: Record<string, string>, binary: (base64: string) => string }} language
 * @param {string} [margin] @returns {string}
 */
function literal(value, language, margin = '') {
  if (value === null || typeof value !== 'object') {
    return language.words[String(value)] ?? JSON.stringify(value);
  }
  const inner = `${margin}  `;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const lines = Object.entries(value).map(([name, each]) => {
    const label = Array.isArray(value) ? '' : `${JSON.stringify(name)}: `;
    return `${inner}${label}${member(name, each, language, inner)}`;
  });
  return lines.length === 0 ? open + close : `${open}\n${lines.join(',\n')}\n${margin}${close}`;
}

/**
 * Binary values are Base64 only on the wire; SDKs expect bytes. An attribute named B holds an object, not a string.
 *
 * @param {string} name @param {any} value @param {Parameters<typeof literal>[1]} language @param {string} margin
 */
function member(name, value, language, margin) {
  if (name === 'B' && typeof value === 'string') {
    return language.binary(value);
  }
  if (name === 'BS' && Array.isArray(value)) {
    return `[${value.map(language.binary).join(', ')}]`;
  }
  return literal(value, language, margin);
}

const PYTHON = {
  words: { true: 'True', false: 'False' },
  binary: (/** @type {string} */ base64) => `base64.b64decode(${JSON.stringify(base64)})`,
};

const JAVASCRIPT = {
  words: {},
  binary: (/** @type {string} */ base64) => `Buffer.from(${JSON.stringify(base64)}, "base64")`,
};

/** Formats a Java string literal, escaping non-ASCII characters. @param {string} text */
const java = (text) => JSON.stringify(text).replace(/[\u007f-\uffff]/g,
  (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** @param {any} value an attribute value in DynamoDB JSON @returns {string} */
function javaValue(value) {
  const [type, content] = Object.entries(value)[0];
  const list = (/** @type {string[]} */ members) => `List.of(${members.join(', ')})`;
  switch (type) {
    case 'M':
      return `AttributeValue.fromM(${javaMap(content)})`;
    case 'L':
      return `AttributeValue.fromL(${list(content.map(javaValue))})`;
    case 'SS':
    case 'NS':
      return `AttributeValue.from${type[0]}s(${list(content.map(java))})`;
    case 'BS':
      return `AttributeValue.fromBs(${list(content.map(javaBytes))})`;
    case 'B':
      return `AttributeValue.fromB(${javaBytes(content)})`;
    case 'BOOL':
    case 'NULL':
      return `AttributeValue.from${type === 'BOOL' ? 'Bool' : 'Nul'}(${content})`;
    default:
      return `AttributeValue.from${type}(${java(content)})`;
  }
}

/** @param {string} base64 */
const javaBytes = (base64) =>
  `SdkBytes.fromByteArray(Base64.getDecoder().decode(${java(base64)}))`;

/** @param {Record<string, any>} item */
const javaMap = (item) => `Map.ofEntries(${Object.entries(item)
  .map(([name, value]) => `\n        Map.entry(${java(name)}, ${javaValue(value)})`).join(',')})`;

/** Request members that map names to attribute values. */
const ITEMS = ['Item', 'Key', 'ExclusiveStartKey', 'ExpressionAttributeValues'];

/** @param {string} name @param {any} value */
function javaMember(name, value) {
  if (ITEMS.includes(name)) {
    return javaMap(value);
  }
  if (name === 'ExpressionAttributeNames') {
    return `Map.of(${Object.entries(value).flat().map(java).join(', ')})`;
  }
  return typeof value === 'string' ? java(value) : String(value);
}

/** @type {Record<string, (request: Request, endpoint: string) => string>} */
export const LANGUAGES = {
  'AWS CLI': ({ operation, body }, endpoint) =>
    `aws dynamodb ${lower(operation, '-')} --endpoint-url ${endpoint} \\\n  --cli-input-json ${
      shell(JSON.stringify(body, undefined, 2))}`,
  Python: ({ operation, body }, endpoint) =>
    `import base64\n\nimport boto3\n\nclient = boto3.client("dynamodb", endpoint_url="${endpoint}")\nresponse = client.${
      lower(operation, '_')}(**${literal(body, PYTHON)})`,
  JavaScript: ({ operation, body }, endpoint) =>
    `import { DynamoDBClient, ${operation}Command } from "@aws-sdk/client-dynamodb";\n\nconst client = new DynamoDBClient({ endpoint: "${
      endpoint}" });\nconst response = await client.send(new ${operation}Command(${
      literal(body, JAVASCRIPT)}));`,
  Java: ({ operation, body }, endpoint) => {
    const members = Object.entries(body).map(([name, value]) =>
      `\n    .${name[0].toLowerCase()}${name.slice(1)}(${javaMember(name, value)})`);
    const method = operation[0].toLowerCase() + operation.slice(1);
    return `DynamoDbClient client = DynamoDbClient.builder().endpointOverride(URI.create("${
      endpoint}")).build();\n\nvar response = client.${method}(request -> request${members.join('')});`;
  },
};
