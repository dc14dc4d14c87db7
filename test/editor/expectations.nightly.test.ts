import assert from 'node:assert/strict'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const CONFIG = '.whichrule.yaml'
const REQUEST = 'list pods -n shop --as ada'
const size = { width: 1440, height: 900, scale: 1 }

const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]
`

test('Add as Test is disabled, and says why, if the test would fail', async () => {
  await inWindow({ folder: folderWith({ 'role.yaml': ROLE }), file: 'role.yaml', size }, async code => {
    await code.explainText('list pods -n shop --as mallory')
    await seeVerdict(code, /Denied/)
    const button = code.answerButton('Add as Test')
    await eventually(async () =>
      assert.match((await button.getAttribute('title')) ?? '', /no file has the user mallory/),
    )
    assert.ok(await button.isDisabled())
    await code.screenshot('test-disabled')
  })
})

test('Add as Test writes a comment into an audit policy if another one is invalid', async () => {
  const policy = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'
  const folder = folderWith({ 'audit.yaml': policy, 'old.yaml': policy.replace('v1', 'v1beta1') })
  await inWindow({ folder, file: 'audit.yaml', size }, async code => {
    await code.explainText(REQUEST)
    await code.form.whenFocused('Who')
    await code.answerButton('Add as Test').click()
    await seeGutter(code, ['passed'])
    await eventually(async () =>
      assert.equal(
        readFileSync(join(code.folder, 'audit.yaml'), 'utf8'),
        `# expect: ${REQUEST} => Metadata\n${policy}`,
      ),
    )
  })
})

const AUDIT_POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'

test.each<{ file: string; files: Record<string, string>; edited: string }>([
  { file: 'role.yaml', files: { 'role.yaml': ROLE }, edited: CONFIG },
  {
    file: 'audit.yaml',
    files: { 'audit.yaml': AUDIT_POLICY, 'old.yaml': AUDIT_POLICY.replace('v1', 'v1beta1') },
    edited: 'audit.yaml',
  },
])('a double click on Add as Test adds one test to $edited, and shows no error', ({ file, files, edited }) =>
  inWindow({ folder: folderWith(files), file, size }, async code => {
    await code.explainText(REQUEST)
    await code.form.whenFocused('Who')
    await code.answerButton('Add as Test').dblclick()
    await seeGutter(code, ['passed'])
    await eventually(() => assert.equal(readFileSync(join(code.folder, edited), 'utf8').split(REQUEST).length, 2))
    assert.deepEqual(await code.notifications(), [])
  }),
)

test('a person adds an answer as a test, breaks it in another file, and follows its link', async () => {
  await inWindow({ folder: folderWith({ 'role.yaml': ROLE }), file: 'role.yaml', size }, async code => {
    await code.explainText(REQUEST)
    await code.answerButton('Add as Test').waitFor()
    await code.form.whenFocused('Who')
    assert.equal(await testingIcon(code).count(), 0)
    await code.screenshot('test-answer')

    await code.answerButton('Add as Test').click()
    await seeGutter(code, ['passed'])
    assert.equal(readFileSync(join(code.folder, CONFIG), 'utf8'), `expect:\n  - ${REQUEST} => allowed\n`)
    await code.whenCursorAt('Ln 2, ')
    await code.screenshot('test-added')
    await code.run('View: Close Editor')

    await code.open('role.yaml')
    await code.replace(', list', '')
    await failureInEditor(code).waitFor()
    await code.whenFocused()
    await seeNothingOpened(code)
    await seeBrokenInProblems(code, 1)
    await code.screenshot('test-broken-while-closed')

    await code.open(CONFIG)
    await seeGutter(code, ['failed'])
    await seeBrokenInProblems(code, 1)
    await testingIcon(code).click()
    await seeTests(code, [/\.whichrule\.yaml \(Failed\)/, /list pods .* \(Failed\)/])
    await code.screenshot('test-cross')

    await testRows(code).last().click()
    const link = code.page.locator('.test-output-peek .multiCallStackFrame', { hasText: 'role.yaml' })
    await link.waitFor()
    await code.screenshot('test-failure')
    await link.getByRole('button', { name: 'Open File' }).click()
    await code.page.locator('.tab.active', { hasText: 'role.yaml' }).waitFor()
    await code.whenCursorAt('Ln 7, ')
    await code.screenshot('test-link')

    await code.run('File: Revert File')
    await seeTests(code, [/\(Passed\)/, /\(Passed\)/])
    await seeBrokenInProblems(code, 0)
  })
})

test('tests appear without an open file, can be run, and disappear with their configuration', async () => {
  const configuration = `expect:
  - ${REQUEST} => allowed
  - delete pods -n shop --as ada => allowed
targets:
  production:
    context: prod
    expect:
      - ${REQUEST} => denied
`
  const folder = folderWith({ 'shop/role.yaml': ROLE, [`shop/${CONFIG}`]: configuration })
  await inWindow({ folder, size }, async code => {
    await code.page.locator('.part.statusbar [aria-label*="Errors: 1"]').first().waitFor()
    await testingIcon(code).waitFor()
    await seeNothingOpened(code)
    await seeBrokenInProblems(code, 1)
    await code.open(`shop/${CONFIG}`)
    await seeGutter(code, ['passed', 'failed', 'skipped'])
    await testingIcon(code).click()
    const rows = [/shop\/\.whichrule\.yaml/, /list .*\(Passed\)/, /delete .*\(Failed\)/, /production/, /\(Skipped\)/]
    await seeTests(code, rows)
    await code.screenshot('test-tree')

    await code.run('Test: Clear All Results')
    await seeGutter(code, ['run', 'run', 'run'])
    await code.run('Test: Run All Tests')
    await seeGutter(code, ['passed', 'failed', 'skipped'])
    await code.screenshot('test-run')

    await code.run('View: Close All Editors')
    const path = join(code.folder, 'shop', CONFIG)
    // The file watcher can start late, so the file is deleted until that is noticed.
    await repeatGesture('delete the file', async () => {
      writeFileSync(path, '')
      rmSync(path)
      await testingIcon(code).waitFor({ state: 'hidden', timeout: 10_000 })
    })
    await seeBrokenInProblems(code, 0)
  })
})

test('the failure of a test leaves the editor when its configuration is deleted', async () => {
  const folder = folderWith({ 'role.yaml': ROLE, [CONFIG]: `expect:\n  - ${REQUEST} => allowed\n` })
  await inWindow({ folder, file: 'role.yaml', size }, async code => {
    await testingIcon(code).waitFor()
    await code.replace(', list', '')
    await failureInEditor(code).waitFor()
    rmSync(join(code.folder, CONFIG))
    await code.explainText(REQUEST)
    await failureInEditor(code).waitFor({ state: 'hidden' })
  })
})

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database
spec:
  podSelector:
    matchLabels:
      role: db
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              user: alice
          podSelector:
            matchLabels:
              role: client
      ports:
        - port: 6379
`

test('a person tries a namespace selector with the form, and adds both answers as tests', async () => {
  await inWindow({ folder: folderWith({ 'policy.yaml': POLICY }), file: 'policy.yaml', size }, async code => {
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
    await code.run('Whichrule: Explain Match')
    await seeVerdict(code, /Allowed/)
    assert.deepEqual(await code.form.read(), [
      'From: (user=alice)/(role=client)',
      'To: default/(role=db)',
      'Port: TCP 6379',
    ])
    await code.answerButton('Add as Test').waitFor()
    await code.screenshot('test-namespace-labels')
    await code.answerButton('Add as Test').click()
    await seeGutter(code, ['passed'])

    await code.answerPage.getByRole('button', { name: 'From: ' }).click()
    await code.input.pick('The internet')
    await seeVerdict(code, /Denied/)
    await code.screenshot('test-namespace-denied')
    await code.answerButton('Add as Test').click()
    await code.open(CONFIG)
    await seeGutter(code, ['passed', 'passed'])
    await testingIcon(code).click()
    await seeTests(code, [/whichrule/, /=> allowed/, /=> denied/])
    assert.match(
      (await testRows(code).allTextContents()).join(),
      /allowed: client → db 6379.*denied: internet → db 6379/,
    )
    await code.screenshot('test-namespace-tree')
  })
})

test('a request that a reverted edit denied is not allowed "with your edit"', async () => {
  await inWindow({ folder: folderWith({ 'role.yaml': ROLE }), file: 'role.yaml', size }, async code => {
    await code.replace(', list', '')
    await code.explainText(REQUEST)
    await seeVerdict(code, /Denied/)
    await code.open('role.yaml')
    await code.run('File: Revert File')
    await seeVerdict(code, /Allowed/)
    assert.doesNotMatch(JSON.stringify(await code.answer()), /with your edit/)
  })
})

const seeVerdict = ({ answerPage }: VsCode, verdict: RegExp): Promise<void> =>
  eventually(async () => assert.match((await answerPage.locator('section').first().textContent()) ?? '', verdict))

const testingIcon = ({ page }: VsCode) => page.locator('.activitybar .codicon-test-view-icon')

const failureInEditor = ({ page }: VsCode) =>
  page.locator('.test-error-content-widget, .test-message-inline-content').first()

const testRows = ({ page }: VsCode) => page.locator('.test-explorer .monaco-list-row')

/** Expands the tree of the Testing view, and compares its rows as a screen reader names them. */
const seeTests = (code: VsCode, patterns: RegExp[]): Promise<void> =>
  repeatGesture('expand a row of the Testing view', async () => {
    const collapsed = testRows(code).and(code.page.locator('[aria-expanded="false"]'))
    if ((await collapsed.count()) > 0) await collapsed.first().locator('.monaco-tl-twistie').click()
    const labels = await testRows(code).evaluateAll(rows => rows.map(row => row.ariaLabel ?? ''))
    assert.equal(labels.length, patterns.length, labels.join())
    for (const [index, pattern] of patterns.entries()) assert.match(labels[index] ?? '', pattern)
  })

const seeGutter = ({ page }: VsCode, states: string[]): Promise<void> =>
  eventually(async () => {
    const icons = await page
      .locator('.editor-instance .testing-run-glyph')
      .evaluateAll(all => all.map(icon => ({ top: icon.getBoundingClientRect().top, classes: icon.className })))
    const sorted = icons.sort((a, b) => a.top - b.top)
    assert.deepEqual(
      sorted.map(({ classes }) => /codicon-testing-(\w+)-icon/.exec(classes)?.[1]),
      states,
    )
  })

const seeBrokenInProblems = (code: VsCode, count: number): Promise<void> =>
  eventually(async () => assert.equal((await code.problems()).filter(row => row.includes('expect/')).length, count))

/** By default, VS Code opens Test Results for a run, and older versions open a peek view for a failure. */
async function seeNothingOpened({ page }: VsCode): Promise<void> {
  const opened = page.locator('.test-output-peek, .test-explorer, .part.panel .checked:has-text("Test Results")')
  assert.equal(await opened.count(), 0)
}
