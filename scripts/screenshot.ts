/** Takes the pictures of README and docs in a real VS Code: docs/images. Arguments select pictures by name. */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { eventually, repeatGesture, startVsCode, type VsCode, withWindow } from '../test/editor/vscode/index.ts'
import { findPrograms } from '../test/install/programs.ts'
import { command } from './install/command.ts'
import { root } from './paths.ts'

interface Picture {
  /** The path of the folder to open. */
  prepareFolder(): string | Promise<string>
  file: string
  /** A multiple of 4, so that the scaled picture has no partial row of pixels. */
  height: number
  /** Several frames make an animation. */
  take(code: VsCode, addFrame: (seconds?: number) => Promise<void>): Promise<void>
}

const FORBIDDEN =
  'configmaps is forbidden: User "system:serviceaccount:shop:web" cannot list resource "configmaps" in API group "" in the namespace "shop"'

const FORBIDDEN_FOR_OPERATOR =
  'User "system:serviceaccount:backup-system:controller" cannot delete resource "jobs" in API group "batch" in the namespace "shop"'

const RULE_WITH_MISTAKE = `  - level: None
    verb: [get, list, watch]
    resources:
      - group: ""
        resources: [pods]
`

const RELEASE = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: backup, namespace: backup}
spec:
  chart:
    spec:
      chart: backup-operator
      version: 0.1.0
      sourceRef: {kind: HelmRepository, name: charts}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: backup}
spec:
  url: https://charts.example.com
`

const findExample = (name: string): string => join(root, 'examples', name)

const PICTURES: Readonly<Record<string, Picture>> = {
  'write.gif': {
    prepareFolder: createEmptyPolicy,
    file: 'audit-policy.yaml',
    height: 472,
    async take(code, addFrame) {
      await showSnippets(code, 'audit')
      await addFrame(3)
      await code.page.locator('.suggest-widget .monaco-list-row', { hasText: 'minimal' }).click()
      await moveMouseAway(code)
      await waitForLens(code)
      await addFrame(2)
      await insertRuleWithMistake(code)
      await addFrame(2)
      await code.hover('verb:')
      await addFrame(4)
      await moveMouseAway(code)
      await code.fixes('verb:')
      await addFrame(3)
      await code.page.keyboard.press('Enter')
      await eventually(async () => assert.deepEqual(await code.underlined(), []))
      await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
      await showAnswer(code, 'Logged at', 180)
      await addFrame(3)
      await openList(code, 'Verb')
      await addFrame(3)
      await code.input.pick('list')
      await showAnswer(code, 'Not logged', 180)
      await addFrame(5)
    },
  },
  'form.png': {
    prepareFolder: () => findExample('bookstore'),
    file: 'network.yaml',
    height: 548,
    async take(code, addFrame) {
      await waitForLens(code)
      await explain(code, 'bookstore/reports -> bookstore/db 5432')
      await openList(code, 'To')
      await addFrame()
    },
  },
  'allow.gif': {
    prepareFolder: () => findExample('forbidden'),
    file: 'access.yaml',
    height: 512,
    async take(code, addFrame) {
      await printInTerminal(code, FORBIDDEN)
      await waitForLens(code)
      await hoverOverLink(code)
      await addFrame(3)
      await code.page.locator('.xterm-screen').click({ position: IN_LINK, modifiers: ['Control'] })
      await code.answerPage.getByRole('heading', { name: 'Denied' }).waitFor()
      await moveMouseAway(code)
      await addFrame(4)
      await code.answerButton('Allow This').click()
      await code.answerButton('Apply').waitFor()
      await moveMouseAway(code)
      await addFrame(4)
      await code.answerButton('Apply').click()
      await code.answerPage.getByRole('heading', { name: 'Allowed' }).waitFor()
      await code.goTo(1, 1)
      await addFrame(4)
    },
  },
  'chart.png': {
    prepareFolder: () => findExample('charts'),
    file: 'shop/templates/network-policy.yaml',
    height: 620,
    async take(code, addFrame) {
      await waitForLens(code)
      await explain(code, 'shop-reports -> shop-db 5432')
      await addFrame()
    },
  },
  'diff.png': {
    prepareFolder: () => findExample('bookstore'),
    file: 'access.yaml',
    height: 420,
    async take(code, addFrame) {
      await waitForLens(code)
      await commitFolder(code.folder)
      await code.replace('resourceNames', '# resourceNames')
      await showWhatChanged(code)
      await addFrame()
    },
  },
  'operator.png': {
    prepareFolder: () => findExample('operator'),
    file: 'internal/controller/backup.go',
    height: 556,
    async take(code, addFrame) {
      await explain(code, FORBIDDEN_FOR_OPERATOR)
      await code.answerPage.getByRole('link', { name: /^backup\.go:/ }).click()
      await moveMouseAway(code)
      await addFrame()
    },
  },
  'tests.png': {
    prepareFolder: createBrokenExpectation,
    file: '.whichrule.yaml',
    height: 300,
    async take(code, addFrame) {
      await code.page.locator('.glyph-margin-widgets .codicon-testing-failed-icon').waitFor({ timeout: 180_000 })
      await code.run('Testing: Focus on Test Explorer View')
      const rows = code.page.locator('.test-explorer .monaco-list-row')
      await rows.first().locator('.monaco-tl-twistie').click()
      await rows.nth(3).waitFor()
      await moveMouseAway(code)
      await addFrame()
    },
  },
  'chart-update.png': {
    prepareFolder: createChartUpdate,
    file: 'release.yaml',
    height: 480,
    async take(code, addFrame) {
      await code.page.locator('.dirty-diff-glyph').first().waitFor()
      await code.page.locator('[aria-label^="Open Changes"]:visible').first().click()
      await code.page.locator('.monaco-diff-editor .line-insert').first().waitFor()
      await showWhatChanged(code)
      await addFrame()
    },
  },
}

/** More pixels than the page's default, so that text is sharp. The extension contains the pictures, so they have few colors. */
const WIDTH = 1000
const SCALE = 1.25
const PANEL_HEIGHT = 250

/** A point in the error, which is the terminal's second line. */
const IN_LINK = { x: 420, y: 24 }

/** Only the editor and the view below it. */
const settings = {
  'breadcrumbs.enabled': false,
  'diffEditor.renderSideBySide': false,
  // Inserted lines keep their indentation.
  '[yaml]': { 'editor.autoIndent': 'none', 'editor.formatOnType': false },
  'editor.bracketPairColorization.enabled': false,
  'editor.minimap.enabled': false,
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
  'editor.stickyScroll.enabled': false,
  'git.enabled': true,
  // With a scaled page, the other renderer draws the text in the wrong place.
  'terminal.integrated.gpuAcceleration': 'off',
  // The usual prompt has the names of the user, the host and the folder.
  'terminal.integrated.defaultProfile.linux': 'plain',
  'terminal.integrated.profiles.linux': { plain: { path: 'sh', env: { PS1: '$ ' } } },
  'window.commandCenter': false,
  'window.title': '${activeEditorMedium}',
  'workbench.activityBar.location': 'hidden',
  'workbench.colorTheme': 'Default Dark Modern',
  'workbench.editor.openSideBySideDirection': 'down',
  'workbench.editor.showTabs': 'none',
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
}

const selectedNames = process.argv.slice(2)
const { imagemagick } = await findPrograms(['imagemagick'])
const temporary = mkdtempSync(join(tmpdir(), 'whichrule-pictures-'))
// The command line and the language server inherit it, so they share the downloads.
process.env.WHICHRULE_CACHE = join(temporary, 'cache')
const { address, stop } = await startVsCode({ version: '1.151', settings })
try {
  for (const [name, picture] of Object.entries(PICTURES)) {
    if (selectedNames.length > 0 && !selectedNames.includes(name)) continue
    const size = { width: WIDTH, height: picture.height, scale: SCALE }
    const folder = await picture.prepareFolder()
    await withWindow(address, { folder, file: picture.file, size }, code => save(code, name, picture))
  }
} finally {
  await stop()
  rmSync(temporary, { recursive: true })
}

async function save(code: VsCode, name: string, { take }: Picture): Promise<void> {
  const frames: string[] = []
  await code.page.keyboard.press('Control+B')
  await code.page.locator('.part.sidebar').waitFor({ state: 'hidden' })
  await take(code, async (seconds = 0) => {
    const path = join(temporary, `${frames.length}.png`)
    await code.page.waitForTimeout(2_000)
    await code.page.screenshot({
      path,
      animations: 'disabled',
      caret: 'hide',
      style: '.progress-bit, .panel .badge { display: none !important }',
    })
    frames.push('-delay', String(seconds * 100), path)
  })
  // An animation ends after a few rounds, for people who are bothered by motion.
  const animation = name.endsWith('.gif') ? ['-loop', '3', '-layers', 'Optimize'] : []
  await command(imagemagick, [
    ...frames,
    '+dither',
    '-strip',
    '-colors',
    name.endsWith('.gif') ? '40' : '64',
    ...animation,
    `${root}/docs/images/${name}`,
  ])
}

async function waitForLens(code: VsCode): Promise<void> {
  await code.page.locator('.codelens-decoration a').first().waitFor({ timeout: 180_000 })
}

/** Otherwise a tooltip appears in the picture. */
async function moveMouseAway(code: VsCode): Promise<void> {
  await code.page.mouse.move(4, 4)
}

async function explain(code: VsCode, request: string): Promise<void> {
  await code.run('Whichrule: Explain Error or Command...')
  await eventually(async () => assert.doesNotMatch((await code.input.read()).value, /^>/))
  await code.input.answer(request)
  await showAnswer(code, 'Denied', PANEL_HEIGHT)
}

/** Clicks a field above the answer, and waits for its values. */
async function openList(code: VsCode, label: string): Promise<void> {
  await code.answerPage.getByRole('button', { name: `${label}: ` }).click()
  await eventually(async () => assert.notDeepEqual((await code.input.read()).rows, []))
  await moveMouseAway(code)
}

/** Waits for the answer below the editor. */
async function showAnswer(code: VsCode, verdict: string, panelHeight: number): Promise<void> {
  await code.answerPage.getByRole('heading', { name: verdict }).waitFor()
  await resizePanel(code, panelHeight)
  await code.goTo(1, 1)
}

/** Types a word, and waits for its suggestions. */
async function showSnippets(code: VsCode, word: string): Promise<void> {
  await code.page.locator('.editor-instance .view-lines').click()
  await moveMouseAway(code)
  await code.type(word)
  await code.complete()
}

/** Inserts a first rule with "verb" for "verbs", and waits until it is underlined. */
async function insertRuleWithMistake(code: VsCode): Promise<void> {
  await code.goTo(5, 1)
  await code.page.keyboard.insertText(RULE_WITH_MISTAKE)
  await code.page.keyboard.press('Escape')
  await eventually(async () => assert.match((await code.underlined()).join(), /verb/))
}

function createEmptyPolicy(): string {
  const folder = join(temporary, 'new')
  mkdirSync(folder)
  writeFileSync(join(folder, 'audit-policy.yaml'), '')
  return folder
}

/** The example repository, in which the Role also grants access to Secrets. */
function createBrokenExpectation(): string {
  const folder = join(temporary, 'shop')
  cpSync(findExample('repository'), folder, { recursive: true })
  replaceInFile(join(folder, 'apps/base/access.yaml'), '[configmaps]', '[configmaps, secrets]')
  return folder
}

async function showWhatChanged(code: VsCode): Promise<void> {
  await code.run('Whichrule: Show What Changed')
  await code.editorPage.locator('.danger').first().waitFor()
  await moveMouseAway(code)
}

/** Sets the height of the panel below the editor. */
async function resizePanel(code: VsCode, height: number): Promise<void> {
  const { mouse } = code.page
  const panel = await code.page.locator('.part.panel').boundingBox()
  assert.ok(panel)
  await mouse.move(WIDTH / 2, panel.y - 1)
  await mouse.down()
  await mouse.move(WIDTH / 2, panel.y + panel.height - height)
  await mouse.up()
  await moveMouseAway(code)
}

async function printInTerminal(code: VsCode, line: string): Promise<void> {
  writeFileSync(join(code.folder, 'web.log'), `${line}\n`)
  await code.run('Terminal: Create New Terminal')
  await code.page.locator('.xterm.focus').waitFor()
  await resizePanel(code, PANEL_HEIGHT)
  await code.page.locator('.xterm-screen').click()
  // The shell repeats what is typed before its first prompt.
  await code.page.waitForTimeout(2_000)
  await code.page.keyboard.type('cat web.log\n')
}

/** VS Code only looks for links when the mouse enters a line. */
async function hoverOverLink(code: VsCode): Promise<void> {
  const screen = code.page.locator('.xterm-screen')
  await repeatGesture('hover over the terminal link', async () => {
    await screen.hover({ position: { x: 400, y: 120 } })
    await screen.hover({ position: IN_LINK })
    await code.page.getByText('Explain with Whichrule').waitFor({ timeout: 2_000 })
  })
}

async function commitFolder(folder: string): Promise<void> {
  const author = ['-c', 'user.name=Alice', '-c', 'user.email=alice@example.com', '-c', 'commit.gpgsign=false']
  for (const words of ['init', 'add .', 'commit -m Start'])
    await command('git', [...author, ...words.split(' ')], { cwd: folder })
}

/** A repository in which a HelmRelease moves to a new version of the example operator's chart. Both versions are downloaded. */
async function createChartUpdate(): Promise<string> {
  const repository = join(temporary, 'cluster')
  const chart = join(temporary, 'backup-operator')
  // The tests' substitute for Helm downloads the charts that are next to its folder.
  cpSync(join(root, 'test/editor/remote-chart/bin'), join(temporary, 'bin'), { recursive: true })
  cpSync(findExample('operator/chart'), chart, { recursive: true })
  mkdirSync(repository)
  writeFileSync(join(repository, 'release.yaml'), RELEASE)
  await commitFolder(repository)
  await downloadCharts(repository)

  replaceInFile(join(chart, 'Chart.yaml'), '0.1.0', '0.2.0')
  replaceInFile(join(chart, 'templates/rbac.yaml'), '[persistentvolumeclaims]', '[persistentvolumeclaims, secrets]')
  replaceInFile(join(repository, 'release.yaml'), '0.1.0', '0.2.0')
  await downloadCharts(repository)
  return repository
}

async function downloadCharts(repository: string): Promise<void> {
  const env = { PATH: join(temporary, 'bin') + delimiter + process.env.PATH }
  await command(process.execPath, [join(root, 'server/bin/whichrule.mjs'), 'download'], { cwd: repository, env })
}

function replaceInFile(path: string, before: string, after: string): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(before, after))
}
