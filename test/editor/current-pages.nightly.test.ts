/** Each page and each offered edit follows the files, whichever tabs are open. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const readExample = (name: string) => readFileSync(join(root, 'examples/unused-permissions', name), 'utf8')

const pod = (name: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}\n`

const FILES = {
  '.vscode/settings.json': JSON.stringify({ 'git.enabled': true }),
  ...Object.fromEntries(['access.yaml', 'audit-policy.yaml', 'audit.log'].map(name => [name, readExample(name)])),
  'pods.yaml': [pod('web'), pod('db')].join('---\n'),
  'network.yaml': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: web}}}]
      ports: [{port: 5432}]
`,
  'more.yaml': `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: more, namespace: shop}
roleRef: {kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: other, namespace: shop}]
`,
}

function createRepository(): string {
  const cwd = folderWith(FILES)
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], { cwd })
  git('init', '--quiet')
  git('add', '.')
  git('commit', '--quiet', '--message', 'Start')
  return cwd
}

type Change = [file: string, text: string | RegExp, by: string]

function changeOnDisk({ folder }: VsCode, [file, text, by]: Change): void {
  const before = readFileSync(join(folder, file), 'utf8')
  assert.notEqual(before.replace(text, by), before)
  writeFileSync(join(folder, file), before.replace(text, by))
}

interface PageCase {
  name: string
  /** The file in which the page is opened. */
  file: string
  open(code: VsCode): Promise<void>
  isAnswer?: true
  change: Change
  /** A change that makes the input invalid, and what the page then says. */
  breakage: Change
  problem: RegExp
}

async function showPermissions(code: VsCode): Promise<void> {
  await code.run('Whichrule: Show User Permissions...')
  await code.input.pick('shop/web')
}

const DROP_APPS: Change = [
  'audit-policy.yaml',
  'rules:\n',
  'rules:\n  - {level: None, resources: [{group: apps}, {group: ""}]}\n',
]
const BREAK_LEVEL: Change = ['audit-policy.yaml', 'level: None', 'level: none']
const CHANGE_PORT: Change = ['network.yaml', '5432', '6379']
const BREAK_PORT: Change = ['network.yaml', '6379}]', '6379']

const PAGES: PageCase[] = [
  {
    name: 'connections',
    file: 'pods.yaml',
    open: code => code.run('Whichrule: Show Allowed Connections'),
    change: CHANGE_PORT,
    breakage: BREAK_PORT,
    problem: /network\.yaml:\d/,
  },
  {
    name: 'permissions',
    file: 'access.yaml',
    open: showPermissions,
    change: ['more.yaml', 'name: other', 'name: web'],
    breakage: ['more.yaml', 'shop}]', 'shop'],
    problem: /more\.yaml:\d/,
  },
  {
    name: 'coverage',
    file: 'audit-policy.yaml',
    open: code => code.run('Whichrule: Show Audit Coverage'),
    change: DROP_APPS,
    breakage: BREAK_LEVEL,
    problem: /"none" is not a level.* audit-policy\.yaml:\d/,
  },
  {
    name: 'audit-log',
    file: 'audit-policy.yaml',
    async open(code) {
      await code.run('Whichrule: Show What Fills')
      await code.selectFile(join(code.folder, 'audit.log'))
    },
    change: DROP_APPS,
    breakage: BREAK_LEVEL,
    problem: /"none" is not a level.* audit-policy\.yaml:\d/,
  },
  {
    name: 'changes',
    file: 'network.yaml',
    open: code => code.run('Whichrule: Show What Changed'),
    change: CHANGE_PORT,
    breakage: BREAK_PORT,
    problem: /network\.yaml:\d.*invalid YAML/s,
  },
  {
    name: 'answer',
    file: 'pods.yaml',
    isAnswer: true,
    async open(code) {
      await code.run('Whichrule: Explain Error or Command...')
      await code.input.answer('shop/web -> shop/db 5432')
    },
    change: CHANGE_PORT,
    breakage: BREAK_PORT,
    problem: /has an error.*network\.yaml:\d/s,
  },
]

const readPage = (code: VsCode, { isAnswer }: PageCase): Promise<string> =>
  (isAnswer ? code.answerPage : code.editorPage)
    .locator('main:has(h1, h2)')
    .textContent({ timeout: 2_000 })
    .then(String)

async function openInFile(code: VsCode, page: Pick<PageCase, 'file' | 'open'>): Promise<void> {
  await code.open(page.file)
  await code.whenFocused()
  await eventually(async () =>
    assert.match((await code.page.locator('.tab.active').first().textContent()) ?? '', new RegExp(page.file)),
  )
  await page.open(code)
}

async function closeSourceTab(code: VsCode, file: string): Promise<void> {
  await code.page.locator('.tab', { hasText: file }).click({ button: 'middle' })
  await code.page.locator('.tab', { hasText: file }).waitFor({ state: 'detached' })
}

/** Waits for a page that differs from `before`, and returns its text. */
async function readChanged(code: VsCode, page: PageCase, before: string): Promise<string> {
  let text = before
  await eventually(async () => {
    text = await readPage(code, page)
    assert.notEqual(text, before)
  })
  return text
}

const waitForServer = (code: VsCode) => eventually(async () => assert.notDeepEqual(await code.lenses(), []))

test.each(PAGES)('the page of $name follows the files after its tab is closed', page =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await waitForServer(code)
    await closeSourceTab(code, 'access.yaml')
    await openInFile(code, page)
    const first = await readChanged(code, page, '')
    await closeSourceTab(code, page.file)
    changeOnDisk(code, page.change)
    await readChanged(code, page, first)
    await code.screenshot(`current-${page.name}`)
    changeOnDisk(code, page.breakage)
    await eventually(async () => assert.match(await readPage(code, page), page.problem))
    await code.screenshot(`current-${page.name}-broken`)
    const followed = await readPage(code, page)
    await code.run('View: Close All Editor Groups')
    await code.run('Whichrule: Restart')
    await openInFile(code, page)
    await eventually(async () => assert.equal(await readPage(code, page), followed))
  }),
)

const isCutOff = (main: { ownerDocument: { documentElement: { scrollWidth: number; clientWidth: number } } }) => {
  const { scrollWidth, clientWidth } = main.ownerDocument.documentElement
  return scrollWidth > clientWidth
}

test.each(PAGES)('the page of $name fits a column of 300 pixels, and is drawn in a dark theme', page =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await waitForServer(code)
    await closeSourceTab(code, 'access.yaml')
    changeOnDisk(code, ['.vscode/settings.json', '}', ',"workbench.colorTheme":"Default Dark Modern"}'])
    changeOnDisk(code, page.change)
    await openInFile(code, page)
    await readChanged(code, page, '')
    await closeSourceTab(code, page.file)
    await code.screenshot(`dark-${page.name}`)
    await code.run('View: Toggle Primary Side Bar Visibility')
    await code.page.setViewportSize({ width: 356, height: 800 })
    const main = (page.isAnswer ? code.answerPage : code.editorPage).locator('main')
    await eventually(async () => assert.ok((await main.evaluate(each => each.ownerDocument.body.offsetWidth)) <= 310))
    await code.screenshot(`narrow-${page.name}`)
    assert.equal(await main.evaluate(isCutOff), false)
  }),
)

test('a page says that its file is gone', () =>
  inWindow({ folder: createRepository(), file: 'network.yaml' }, async code => {
    await waitForServer(code)
    await code.run('Whichrule: Show Allowed Connections')
    await code.editorPage.getByRole('link', { name: 'TCP 5432' }).first().waitFor()
    await closeSourceTab(code, 'network.yaml')
    rmSync(join(code.folder, 'network.yaml'))
    await code.editorPage.getByText('network.yaml no longer exists.').waitFor()
  }))

async function offerPruning(code: VsCode): Promise<void> {
  await waitForServer(code)
  await showPermissions(code)
  await code.editorPage.getByRole('button', { name: 'Find Unused in Audit Logs...' }).click()
  await code.selectFile(join(code.folder, 'audit.log'))
  await code.editorPage.getByRole('button', { name: 'Remove Unused' }).click()
  await code.editorPage.getByText('Remove 1 unused permission').waitFor()
}

test('an edit that removes unused permissions goes away if the audit policy changes on disk', () =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await offerPruning(code)
    changeOnDisk(code, DROP_APPS)
    await code.editorPage.getByText('Remove 1 unused permission').waitFor({ state: 'detached' })
    await code.editorPage.getByText(/an event that the audit policy in audit-policy.yaml drops/).waitFor()
    assert.equal(await code.editorPage.getByRole('button', { name: 'Apply' }).count(), 0)
  }))

test('that edit is not applied if the log has since recorded a use', () =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await offerPruning(code)
    const event = JSON.parse(
      readExample('audit.log')
        ?.split('\n')
        .find(line => line.includes('"secrets"')) ?? '',
    )
    const deletion = { ...event, auditID: 'later', verb: 'delete' }
    appendFileSync(join(code.folder, 'audit.log'), `${JSON.stringify(deletion)}\n`)
    await code.editorPage.getByRole('button', { name: 'Apply' }).click()
    await eventually(async () => assert.match((await code.notifications()).join(), /now give another result/))
    assert.equal(await code.page.locator('.tab.dirty').count(), 0)
  }))

test('an edit that allows a request is computed again if a file changes on disk', () =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await waitForServer(code)
    await code.run('Whichrule: Explain Error or Command...')
    await code.input.answer('list pods -n shop --as shop/web')
    await code.answerButton('Allow This').click()
    await code.answerButton('Apply').waitFor()
    changeOnDisk(code, ['more.yaml', 'name: other', 'name: web'])
    await code.answerPage.getByRole('heading', { name: /Allowed/ }).waitFor()
    await code.answerButton('Apply').waitFor({ state: 'detached' })
  }))

test('a place is a link to the file below the nearest configuration', () => {
  const broken = FILES['network.yaml'].replace('5432}]', '5432')
  const team = { 'team/.whichrule.yaml': '{}\n', 'team/network.yaml': broken, 'team/pods.yaml': FILES['pods.yaml'] }
  return inWindow({ folder: folderWith({ ...FILES, ...team }), file: 'access.yaml' }, async code => {
    await waitForServer(code)
    await code.open('team/pods.yaml')
    await code.page.locator('.tab.active', { hasText: 'pods.yaml' }).waitFor()
    await code.run('Whichrule: Show Allowed Connections')
    const link = code.editorPage.getByRole('link', { name: 'network.yaml:8' })
    assert.match(decodeURIComponent((await link.getAttribute('href')) ?? ''), /team\/network\.yaml/)
  })
})

test('a double click on Apply applies the edit once, without a warning', () =>
  inWindow({ folder: createRepository(), file: 'access.yaml' }, async code => {
    await offerPruning(code)
    await code.editorPage.getByRole('button', { name: 'Apply' }).dblclick()
    await code.editorPage.getByText(/None of \d+ permissions is known to be unused/).waitFor()
    assert.doesNotMatch((await code.notifications()).join(), /not applied/)
  }))
