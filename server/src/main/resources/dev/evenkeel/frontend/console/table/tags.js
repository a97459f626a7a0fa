// The Tags tab.

import { html, useState } from '../vendor/preact.js';
import { call, listAll } from '../api.js';
import { Card, Input, Problem, Question, Table, useWork } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';

const WARNING = 'Policies that test this tag may then allow or deny other requests.';

/** @param {import('../table-view.js').TabProps} props */
export function Tags({ schema, may }) {
  const ResourceArn = schema.description.TableArn;
  const tags = usePoll((signal) =>
    listAll('ListTagsOfResource', { ResourceArn }, 'NextToken', 'NextToken', 'Tags', signal), 0, []);
  const [key, setKey] = useState('');
  const [value, setValue] = useState('');
  const [removing, setRemoving] = useState('');
  const work = useWork();
  const [isReplacing, setReplacing] = useState(false);
  const existing = tags.result?.find((/** @type {any} */ tag) => tag.Key === key);
  const save = async () => {
    await call('TagResource', { ResourceArn, Tags: [{ Key: key, Value: value }] });
    setReplacing(false);
    setKey('');
    setValue('');
    tags.refresh();
  };
  const add = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (existing) {
      setReplacing(true);
    } else {
      work.write(save);
    }
  };
  const remove = async () => {
    await call('UntagResource', { ResourceArn, TagKeys: [removing] });
    setRemoving('');
    tags.refresh();
  };
  return html`<${Card} title="Tags">
    ${whenKnown(tags, (all) => html`<${Table} label="Tags" empty="No tags." headings=${['Key', 'Value', '']}
      rows=${all.map((/** @type {any} */ { Key, Value }) => [Key, Value, may('UntagResource') && html`<button type="button"
        class="small" aria-label=${`Remove ${Key}…`} onClick=${() => setRemoving(Key)}>Remove…</button>`])} />`)}
    ${may('TagResource') && html`<form onSubmit=${add}><div class="inputs">
      <${Input} label="Key" value=${key} onChange=${setKey} />
      <${Input} label="Value" value=${value} required=${false} onChange=${setValue} />
      <button disabled=${work.busy}>${existing ? 'Replace tag…' : 'Add tag'}</button></div></form>`}
    <${Problem} error=${work.error} />
    ${isReplacing && html`<${Question} title=${`Replace the tag ${key}?`} action="Replace" onClose=${() => setReplacing(false)}
      onConfirm=${save}><p>The value changes from “${existing?.Value}” to “${value}”. ${WARNING}</p></${Question}>`}
    ${removing && html`<${Question} title=${`Remove the tag ${removing}?`} action="Remove" onClose=${() => setRemoving('')}
      onConfirm=${remove}><p>${WARNING}</p></${Question}>`}
  </${Card}>`;
}
