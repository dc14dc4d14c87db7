/** Takes the screenshots of Explain for README and docs in a real VS Code: docs/images. An argument names one. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually, startVsCode, type VsCode, withWindow } from '../test/editor/vscode/index.ts'
import { findPrograms } from '../test/install/programs.ts'
import { command } from './install/command.ts'
import { root } from './paths.ts'

interface Picture {
  /** The name of the created file in docs/images. */
  name: string
  /** Relative to examples. */
  folder: string
  file: string
  request: string
  height: number
  /** The other files of the folder that are used. Default: all. */
  others?: readonly string[]
  /** For a moving picture: a text that is replaced while the answer is shown. */
  edit?: [from: string, to: string]
}

const PICTURES: readonly Picture[] = [
  {
    name: 'explain-match',
    folder: 'audit-policies',
    file: 'documentation-policy.yaml',
    request: 'get pods/log web-0 -n shop --as alice --as-group dev',
    height: 790,
  },
  {
    name: 'explain-connection',
    folder: 'network-policies',
    file: 'namespace-by-name.yaml',
    request: 'monitoring/prometheus-0 -> shop/web 8080',
    height: 860,
  },
  {
    name: 'explain-access',
    folder: 'bookstore',
    file: 'access.yaml',
    request: 'get secrets db -n bookstore --as alice',
    height: 660,
  },
  {
    name: 'explain-mount',
    folder: 'csi-driver',
    file: 'step-5-switch.yaml',
    request: 'mount shop/web volume creds',
    height: 760,
    others: ['pods.yaml'],
  },
  {
    name: 'explain',
    folder: 'bookstore',
    file: 'audit-policy.yaml',
    request: 'get secrets db -n bookstore --as alice',
    height: 440,
    edit: ['get, list', 'list'],
  },
]

/** More pixels than the page's default, so that text is sharp. The extension contains the pictures, so they have few colors. */
const WIDTH = 900
const SCALE = 1.25

/** Only the editor and the view below it. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.minimap.enabled': false,
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
  'editor.stickyScroll.enabled': false,
  'window.commandCenter': false,
  'workbench.activityBar.location': 'hidden',
  'workbench.colorTheme': 'Default Dark Modern',
  'workbench.editor.showTabs': 'none',
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
}

const { imagemagick } = await findPrograms(['imagemagick'])
const temporary = mkdtempSync(join(tmpdir(), 'whichrule-pictures-'))
try {
  for (const picture of PICTURES.filter(({ name }) => name === (process.argv[2] ?? name))) {
    const { name, file, height, others } = picture
    const folder = join(temporary, name)
    for (const path of others ? [file, ...others] : ['.'])
      cpSync(join(root, 'examples', picture.folder, path), join(folder, path), { recursive: true })
    const size = { width: WIDTH, height, scale: SCALE }
    const own = { ...settings, 'window.title': file }
    const { address, stop } = await startVsCode({ version: '1.139', settings: own })
    await withWindow(address, { folder, file, size }, code => take(code, picture)).finally(stop)
  }
} finally {
  rmSync(temporary, { recursive: true })
}

async function take(code: VsCode, { name, request, edit }: Picture): Promise<void> {
  const frames: string[] = []
  const addFrame = async (seconds: number) => {
    const path = join(temporary, `${frames.length}.png`)
    await code.page.waitForTimeout(1_000)
    await code.page.screenshot({ path, animations: 'disabled', caret: 'hide' })
    frames.push('-delay', String(seconds * 100), path)
    return path
  }
  await code.page.keyboard.press('Control+B')
  await code.page.locator('.part.sidebar').waitFor({ state: 'hidden' })
  await eventually(async () => assert.ok((await code.lenses()).length > 0))
  await addFrame(1.5)
  await code.run('Whichrule: Explain...')
  await addFrame(1)
  await code.page.keyboard.insertText(request)
  await addFrame(2)
  await code.input.answer(request)
  await eventually(async () => assert.ok((await code.tree('Whichrule')).length > 2))
  await code.goTo(1, 1)
  await code.page.mouse.move(WIDTH / 2, 4)
  await eventually(async () => assert.equal((await code.lines())[0]?.line, 1))
  await eventually(async () => assert.equal(await code.page.locator('.monaco-progress-container.active').count(), 0))
  const answer = await addFrame(3)
  const file = `${root}/docs/images/${name}`
  const colors = ['+dither', '-strip', '-colors', '64']
  if (!edit) return void (await command(imagemagick, [answer, ...colors, `${file}.png`]))
  await code.replace(...edit)
  await code.goTo(1, 1)
  await addFrame(4)
  // It ends after a few rounds, for people who are bothered by motion.
  await command(imagemagick, ['-loop', '3', ...frames, ...colors, '-layers', 'Optimize', `${file}.gif`])
}
