/** Changes each field of Explain Match, for each kind, with the keyboard alone. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('form', import.meta.url))

interface Tour {
  file: string
  /** The fields of the sample request. */
  sample: Readonly<Record<string, string>>
  answer: RegExp
  changes: readonly Change[]
}

/** `shown` has the fields that change, if that is not only this field to the typed text. */
type Change = readonly [label: string, typed: string, answer: RegExp, shown?: Readonly<Record<string, string>>]

const TOURS: readonly Tour[] = [
  {
    file: 'audit.yaml',
    sample: { Who: 'jane', Verb: 'get', Resource: 'configmaps', Name: 'settings', Namespace: 'shop' },
    answer: /^Logged at level Request.*Rule 2/s,
    changes: [
      ['Namespace', 'edge', /^Logged at level Metadata/],
      ['Name', 'flags', /^Logged at level Metadata/],
      ['Resource', 'po', /^Logged at level Metadata/, { Resource: 'pods' }],
      ['Verb', 'watch', /^Logged at level Metadata/],
      ['Who', 'kube-proxy', /^Not logged.*Rule 1/s, { Who: 'system:kube-proxy' }],
    ],
  },
  {
    file: 'role.yaml',
    sample: { Who: 'jane', Verb: 'list', Resource: 'pods', Name: 'none', Namespace: 'shop' },
    answer: /^Allowed.*Rule 1/s,
    changes: [
      ['Verb', 'delete', /^Denied/],
      ['Resource', 'deployments', /^Denied/, { Resource: 'deployments.apps' }],
      ['Resource', 'exec', /^Denied/, { Verb: 'create', Resource: 'pods/exec' }],
      ['Name', 'web-0', /^Allowed.*Rule 2/s],
      ['Who', 'everyone', /^Who can create pods\/exec.*User jane/s, { Who: 'everyone who can' }],
      ['Namespace', 'edge', /^Who can create pods\/exec.*No one/s],
      ['Who', 'jane', /^Denied/],
    ],
  },
  {
    file: 'sdewan.yaml',
    sample: {
      Who: 'ines',
      Verb: 'create',
      Resource: 'mwan3rules.batch.sdewan.akraino.org',
      Name: 'none',
      Namespace: 'edge',
      Bucket: 'app-intent',
    },
    answer: /^Allowed.*webhook also allows/s,
    changes: [
      ['Bucket', 'basic', /^Denied.*webhook denies bucket basic/s],
      ['Verb', 'get', /^Allowed/],
    ],
  },
  {
    file: 'network-policy.yaml',
    sample: { From: 'shop/web', To: 'shop/(role=db)', Port: 'TCP 5432' },
    answer: /^Allowed.*Ingress rule 1/s,
    changes: [
      ['Port', '80', /^Denied.*not TCP 80/s, { Port: 'TCP 80' }],
      ['From', 'dashboard', /^Denied/, { From: 'ops/team-dashboard' }],
      ['From', 'shop/web', /^Denied/],
      ['To', 'internet', /^Allowed/],
      ['From', 'role=db', /^Denied/, { From: 'shop/(role=db)' }],
      ['To', 'dns', /^Denied/, { To: 'kube-system/kube-dns', Port: 'UDP 53' }],
    ],
  },
  {
    file: 'cilium.yaml',
    sample: { From: 'mail/(app=courier)', To: 'internet', Port: 'TCP 443' },
    answer: /^Allowed.*mail\/courier/s,
    changes: [
      ['To', 'dns', /^Denied/, { To: 'kube-system/kube-dns', Port: 'UDP 53' }],
      ['To', 'internet', /^Allowed on TCP 443/, { To: 'internet', Port: 'any' }],
      ['Port', '25', /^Denied/, { Port: 'TCP 25' }],
      ['To', 'example.com', /^Denied/],
      ['From', 'web', /^Allowed/, { From: 'shop/web' }],
    ],
  },
  {
    file: 'csi-driver.yaml',
    sample: { Pod: 'shop/web', Volume: 'creds', 'API server': '1.37', Kubelet: '1.37' },
    answer: /^Can be mounted.*in secrets/s,
    changes: [
      ['Kubelet', '1.34', /^Can be mounted with tokens in volume_context/],
      ['API server', '1.34', /^Can be mounted with tokens in volume_context/],
      ['Pod', 'sample', /^Can be mounted/, { Pod: 'a sample pod', Volume: 'PVC' }],
      ['Volume', 'inline', /^Can be mounted/],
    ],
  },
]

test('each field of each kind changes the answer, and keeps the other fields', async () => {
  await inWindow({ folder, file: 'audit.yaml' }, async code => {
    for (const tour of TOURS) await takeTour(code, tour)
    await cancelList(code)
    await acceptEmptyText(code)
    await enterInvalidValue(code)
    await fillFromText(code)
  })
})

async function takeTour(code: VsCode, { file, sample, answer, changes }: Tour): Promise<void> {
  await code.open(file)
  await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
  await code.run('Whichrule: Explain Match')
  const fields = { ...sample }
  await seeForm(code, fields, answer)
  await code.form.whenFocused(Object.keys(sample)[0] ?? '')
  for (const [label, typed, newAnswer, shown = { [label]: typed }] of changes) {
    await code.form.change(label, typed)
    await seeForm(code, Object.assign(fields, shown), newAnswer)
  }
  await code.screenshot(`form-${file.replace('.yaml', '')}`)
}

const seeForm = (code: VsCode, fields: Tour['sample'], answer: RegExp): Promise<void> =>
  eventually(async () => {
    const names = Object.entries(fields).map(field => field.join(': '))
    assert.deepEqual(await code.form.read(), names)
    assert.match((await code.answerPage.locator('section').allTextContents()).join().replace(/^\W+/, ''), answer)
  })

async function cancelList(code: VsCode): Promise<void> {
  const fields = await code.form.read()
  await code.form.open('Kubelet', 'Space')
  await code.page.keyboard.press('Escape')
  await code.form.whenFocused('Kubelet')
  assert.deepEqual(await code.form.read(), fields)
}

/** Enter right after the text is deleted keeps the value, which is not the first of its list. */
async function acceptEmptyText(code: VsCode): Promise<void> {
  const fields = await code.form.read()
  await code.form.open('Kubelet')
  for (const key of ['x', 'Backspace', 'Enter']) await code.page.keyboard.press(key)
  await code.form.whenFocused('Kubelet')
  assert.deepEqual(await code.form.read(), fields)
}

/** The list stays open, and the arrow keys then select a valid value. */
async function enterInvalidValue(code: VsCode): Promise<void> {
  const { keyboard } = code.page
  await code.form.open('Kubelet')
  await keyboard.type('x')
  await keyboard.press('Enter')
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /^As typed.*version/))
  await code.screenshot('form-invalid')
  await keyboard.press('Backspace')
  await code.page.locator('.quick-input-list .focused', { hasText: '1.34' }).waitFor()
  await keyboard.press('ArrowDown')
  // Enter ignores the selected row for STALE_ROWS_MS after a keystroke, and nothing on the screen shows when that ends.
  await code.page.waitForTimeout(500)
  await keyboard.press('Enter')
  await code.form.whenFocused('Kubelet')
  await eventually(async () => assert.ok((await code.form.read()).includes('Kubelet: 1.33')))
}

async function fillFromText(code: VsCode): Promise<void> {
  await code.page.keyboard.press('Tab')
  await code.page.keyboard.press('Enter')
  await code.form.whenPicking()
  await code.input.answer('User "jane" cannot list resource "secrets" in API group "" in the namespace "shop"')
  await seeForm(code, { Who: 'jane', Verb: 'list', Resource: 'secrets', Name: 'none', Namespace: 'shop' }, /^Denied/)
  await code.form.whenFocused('Who')
}
