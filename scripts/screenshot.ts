/** Takes the pictures of README and docs in a real VS Code: docs/images. An argument names one. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually, startVsCode, type VsCode, withWindow } from '../test/editor/vscode/index.ts'
import { findPrograms } from '../test/install/programs.ts'
import { command } from './install/command.ts'
import { root } from './paths.ts'

interface Picture {
  /** Relative to examples. */
  folder: string
  file: string
  height: number
  /** Several frames make an animation. */
  take(code: VsCode, addFrame: (seconds?: number) => Promise<void>): Promise<void>
}

const FORBIDDEN =
  'configmaps is forbidden: User "system:serviceaccount:shop:web" cannot list resource "configmaps" in API group "" in the namespace "shop"'

const PICTURES: Readonly<Record<string, Picture>> = {
  'allow.gif': {
    folder: 'forbidden',
    file: 'access.yaml',
    height: 530,
    async take(code, addFrame) {
      await explain(code, FORBIDDEN)
      await addFrame(4)
      await code.clickViewAction('Allow This')
      await eventually(async () => {
        const { placeholder } = await code.input.read()
        assert.match(placeholder, /^Press Enter to apply/)
      })
      await code.page.locator('.multiDiffEntry .line-insert').first().waitFor()
      await addFrame(4)
      await code.page.keyboard.press('Enter')
      await code.page.locator('.part.panel', { hasText: 'Allowed' }).waitFor()
      await code.goTo(1, 1)
      await addFrame(4)
    },
  },
  'chart.png': {
    folder: 'charts',
    file: 'shop/templates/network-policy.yaml',
    height: 640,
    async take(code, addFrame) {
      await explain(code, 'shop-reports -> shop-db 5432')
      await addFrame()
    },
  },
  'diff.png': {
    folder: 'bookstore',
    file: 'access.yaml',
    height: 420,
    async take(code, addFrame) {
      const author = ['-c', 'user.name=Alice', '-c', 'user.email=alice@example.com', '-c', 'commit.gpgsign=false']
      for (const words of ['init', 'add .', 'commit -m Start'])
        await command('git', [...author, ...words.split(' ')], { cwd: code.folder })
      await code.replace('resourceNames', '# resourceNames')
      await code.run('Whichrule: Show What Changed')
      await code.page
        .frameLocator('iframe.webview.ready')
        .frameLocator('#active-frame')
        .locator('.danger')
        .first()
        .waitFor()
      await addFrame()
    },
  },
}

/** More pixels than the page's default, so that text is sharp. The extension contains the pictures, so they have few colors. */
const WIDTH = 1000
const SCALE = 1.25
const PANEL_HEIGHT = 270

/** Only the editor and the view below it. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.bracketPairColorization.enabled': false,
  'editor.minimap.enabled': false,
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
  'editor.stickyScroll.enabled': false,
  'git.enabled': true,
  'window.commandCenter': false,
  'window.title': '${activeEditorMedium}',
  'workbench.activityBar.location': 'hidden',
  'workbench.colorTheme': 'Default Dark Modern',
  'workbench.editor.openSideBySideDirection': 'down',
  'workbench.editor.showTabs': 'none',
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
}

const { imagemagick } = await findPrograms(['imagemagick'])
const temporary = mkdtempSync(join(tmpdir(), 'whichrule-pictures-'))
const { address, stop } = await startVsCode({ version: '1.139', settings })
try {
  for (const [name, picture] of Object.entries(PICTURES).filter(([name]) => name.startsWith(process.argv[2] ?? ''))) {
    const size = { width: WIDTH, height: picture.height, scale: SCALE }
    const folder = join(root, 'examples', picture.folder)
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
  await code.page.locator('.codelens-decoration a').first().waitFor({ timeout: 180_000 })
  await take(code, async (seconds = 0) => {
    const path = join(temporary, `${frames.length}.png`)
    await code.page.mouse.move(4, 4)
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
    '128',
    ...animation,
    `${root}/docs/images/${name}`,
  ])
}

/** Leaves the answer in a panel that is high enough for its tree. */
async function explain(code: VsCode, request: string): Promise<void> {
  const { keyboard, mouse } = code.page
  await code.run('Whichrule: Explain...')
  await eventually(async () => assert.doesNotMatch((await code.input.read()).value, /^>/))
  await keyboard.insertText(request)
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /Denied/))
  await keyboard.press('Enter')
  const panel = await code.page.locator('.part.panel', { hasText: 'Denied' }).boundingBox()
  assert.ok(panel)
  await mouse.move(WIDTH / 2, panel.y - 1)
  await mouse.down()
  await mouse.move(WIDTH / 2, panel.y + panel.height - PANEL_HEIGHT)
  await mouse.up()
  await code.goTo(1, 1)
}
