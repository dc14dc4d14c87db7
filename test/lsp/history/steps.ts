/** The steps of a random history: what other programs do to the files, what the user does, and what the watcher reports. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { vi } from 'vitest'
import { CancellationTokenSource } from 'vscode-languageserver'
import type { Random } from '../../support/random.ts'
import { type Editor, type Platform, ROLE_FILE } from './editor.ts'
import { binding, chart, GO_FILE, role } from './manifests.ts'

export interface Tab {
  text: string
  isDirty: boolean
}

export interface History {
  readonly top: string
  readonly platform: Platform
  readonly editor: Editor
  readonly tabs: Map<string, Tab>
  /** The events that the watcher sends after the next step. */
  readonly latePaths: string[]
  /** The last change of the disk was not followed by any event. */
  hasLostEvent: boolean
  createName(): string
}

type Action = (history: History, random: Random) => void | Promise<void>

/** The folders that always exist. Only "repo" and "second" can be workspace folders. */
const ROOTS = ['repo', 'repo/node_modules', 'second', 'outside']

/** No editor opens it, and the server must never read it. */
export const SECRET_FILE = 'outside/secret.yaml'

const pick = <T>(items: readonly T[], random: Random): T | undefined => items[random(items.length)]

/** The text of each file, and undefined for each folder. */
function scan(top: string): Map<string, string | undefined> {
  const paths = readdirSync(top, { recursive: true, encoding: 'utf8' }).map(path => path.replaceAll('\\', '/'))
  const read = (file: string) => (statSync(file).isFile() ? readFileSync(file, 'utf8') : undefined)
  const isInGitFolder = (path: string) => path.startsWith('repo/.git')
  return new Map(
    paths
      .filter(path => !isInGitFolder(path))
      .sort()
      .map(path => [path, read(join(top, path))]),
  )
}

const listFiles = ({ top }: History): string[] =>
  [...scan(top)].flatMap(([path, text]) => (text === undefined || [ROLE_FILE, SECRET_FILE].includes(path) ? [] : path))

const listSubfolders = ({ top }: History): string[] =>
  [...scan(top)].flatMap(([path, text]) => (text !== undefined || ROOTS.includes(path) ? [] : path))

/** Most files are in the repository. */
const pickFolder = (history: History, random: Random): string =>
  pick([...ROOTS, 'repo', 'repo', 'repo', ...listSubfolders(history)], random) ?? 'repo'

const createPath = (history: History, random: Random): string =>
  `${pickFolder(history, random)}/${history.createName()}`

function write({ top }: History, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true })
    writeFileSync(join(top, path), text)
  }
}

const withNewUser = (history: History, text: string): string => {
  const user = history.createName()
  return `${text.replaceAll(/(?<=name: "|user: )n\d+/g, user)}# ${user}\n`
}

/** Creates an action for one of the listed paths, which does nothing if there is none. */
const forOneOf =
  (list: (history: History) => string[], act: (history: History, path: string, random: Random) => void): Action =>
  (history, random) => {
    const path = pick(list(history), random)
    if (path !== undefined) act(history, path, random)
  }

const listTabs = ({ tabs }: History): string[] => [...tabs.keys()]

function openTab({ editor, tabs }: History, path: string, tab: Tab): void {
  tabs.set(path, tab)
  editor.open(path, tab.text)
}

function replaceTab({ editor, tabs }: History, path: string, tab: Tab): void {
  tabs.set(path, tab)
  editor.replaceText(path, tab.text)
}

function createConfiguration(history: History, random: Random): string {
  const ignored = pick(listSubfolders(history), random)?.split('/').at(-1) ?? 'nothing'
  const configurations = [
    `ignore: [${ignored}]\n`,
    'presets: [security]\n',
    `targets:\n  prod: {helm: chart, values: [${join(history.top, SECRET_FILE)}]}\n`,
  ]
  return `${pick(configurations, random)}expect:\n  - get secrets -n shop --as n${random(10)} => allowed\n`
}

export const ACTIONS = {
  'write a binding': (history, random) =>
    write(history, { [`${createPath(history, random)}.yaml`]: binding(history.createName()) }),
  'write a folder with a subfolder': (history, random) =>
    write(history, { [`${createPath(history, random)}/base/binding.yaml`]: binding(history.createName()) }),
  'write a kustomization': (history, random) => {
    const folder = createPath(history, random)
    const files = {
      [`${folder}/kustomization.yaml`]: 'resources: [binding.txt]\n',
      [`${folder}/binding.txt`]: binding(history.createName()),
    }
    write(history, files)
  },
  'write a chart': (history, random) => write(history, chart(createPath(history, random), history.createName())),
  'write a Go marker': (history, random) => write(history, { [`${createPath(history, random)}.go`]: GO_FILE }),
  'write a second definition of the role': (history, random) =>
    write(history, { [`${createPath(history, random)}.yaml`]: role('reader', 'nodes') }),
  'write a configuration': (history, random) => {
    const folder = pick(['.', 'repo', pickFolder(history, random)], random)
    write(history, { [`${folder}/.whichrule.yaml`]: createConfiguration(history, random) })
  },
  'change a file': forOneOf(listFiles, (history, path) =>
    write(history, { [path]: withNewUser(history, readFileSync(join(history.top, path), 'utf8')) }),
  ),
  'delete a file': forOneOf(listFiles, ({ top }, path) => rmSync(join(top, path))),
  'delete an open file': forOneOf(listTabs, ({ top }, path) => rmSync(join(top, path), { force: true })),
  'delete a folder': forOneOf(listSubfolders, ({ top }, path) => rmSync(join(top, path), { recursive: true })),
  'move a folder': forOneOf(listSubfolders, (history, path, random) =>
    renameSync(join(history.top, path), join(history.top, pick(ROOTS, random) ?? '', history.createName())),
  ),
  'copy a folder': forOneOf(listSubfolders, (history, path) =>
    cpSync(join(history.top, path), join(history.top, 'repo', history.createName()), { recursive: true }),
  ),
  'open a file': forOneOf(
    history => listFiles(history).filter(path => !history.tabs.has(path) && !path.endsWith('.go')),
    (history, path) => openTab(history, path, { text: readFileSync(join(history.top, path), 'utf8'), isDirty: false }),
  ),
  'open a new file': (history, random) =>
    openTab(history, `${createPath(history, random)}.yaml`, { text: binding(history.createName()), isDirty: true }),
  'edit a file': forOneOf(listTabs, (history, path) =>
    replaceTab(history, path, { text: withNewUser(history, history.tabs.get(path)?.text ?? ''), isDirty: true }),
  ),
  'save a file': forOneOf(listTabs, (history, path) => {
    const text = history.tabs.get(path)?.text ?? ''
    write(history, { [path]: text })
    history.tabs.set(path, { text, isDirty: false })
    history.editor.reportSave(path)
  }),
  'close a file': forOneOf(listTabs, ({ editor, tabs }, path) => {
    tabs.delete(path)
    editor.close(path)
  }),
  'add or remove a workspace folder': ({ editor }) => editor.toggleFolder('second'),
  'cancel a question': ({ editor }) => {
    const cancellation = new CancellationTokenSource()
    editor.client.connection.sendRequest('whichrule/diff', {}, cancellation.token).catch(() => {})
    cancellation.cancel()
  },
  'let a second pass': () => void vi.advanceTimersByTime(1_000),
  'let the server work': async ({ editor }) => void (await editor.ask('textDocument/foldingRange')),
} satisfies Record<string, Action>

const withoutContents = (paths: readonly string[]): string[] => paths.filter(path => !paths.includes(dirname(path)))

/** Each watcher gets the paths that a step has changed, and returns the batches of events that it sends at once. */
export const WATCHERS = {
  complete: paths => [paths],
  'only the top folder': paths => [withoutContents(paths)],
  reordered: paths => paths.toReversed().map(path => [path]),
  twice: paths => [paths, paths],
  'with a path out of the folder': paths => [[...paths, SECRET_FILE, `repo/../${SECRET_FILE}`]],
  late(paths, { latePaths }) {
    latePaths.push(...paths)
    return []
  },
  lost: () => [],
} satisfies Record<string, (paths: string[], history: History) => string[][]>

export interface Step {
  action: keyof typeof ACTIONS
  watcher: keyof typeof WATCHERS
  random: Random
}

/** Runs a step without waiting for the server, so that the next one can happen while it reads. */
export async function runStep(history: History, { action, watcher, random }: Step): Promise<void> {
  const latePaths = history.latePaths.splice(0)
  const [diskBefore, tabsBefore] = [scan(history.top), new Map(history.tabs)]
  await ACTIONS[action](history, random)
  const disk = scan(history.top)
  const isChanged = (path: string) => disk.has(path) !== diskBefore.has(path) || disk.get(path) !== diskBefore.get(path)
  const changedPaths = [...new Set([...diskBefore.keys(), ...disk.keys()])].filter(isChanged)
  const batches = [...(changedPaths.length > 0 ? WATCHERS[watcher](changedPaths, history) : []), latePaths]
  history.hasLostEvent ||= changedPaths.length > 0
  for (const paths of batches.filter(({ length }) => length > 0)) reportChanges(history, paths)
  for (const [path, tab] of history.tabs) {
    const text = disk.get(path) ?? tab.text
    if (!tab.isDirty && text !== tab.text) replaceTab(history, path, { text, isDirty: false })
  }
  await showSavedTexts(
    history,
    [...history.tabs].flatMap(([path, tab]) => (!tab.isDirty && tab !== tabsBefore.get(path) ? path : [])),
  )
}

/**
 * LSP does not say whether a tab has unsaved changes. So the server can only know it if it has seen that text on disk, before the
 * file is deleted. In a browser, it only looks after an event, which is also what makes VS Code reload a tab.
 */
async function showSavedTexts({ editor, platform, latePaths }: History, paths: readonly string[]): Promise<void> {
  const unreported = platform === 'browser' ? paths.filter(path => latePaths.includes(path)) : []
  if (unreported.length > 0) editor.reportChanges(...unreported)
  if (paths.length > 0) await editor.listUsers()
}

export function reportChanges(history: History, paths: readonly string[]): void {
  history.editor.reportChanges(...paths)
  history.hasLostEvent = false
}

/** The tabs that an editor would restore after a restart. */
export const listCountingTabs = ({ top, tabs }: History): [string, Tab][] =>
  [...tabs].filter(([path, { isDirty }]) => isDirty || existsSync(join(top, path)))
