/** Measures commands and editor features on a whole repository, compared with only parsing its files. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../../scripts/paths.ts'
import { commitFiles, measureCommand } from './commands.ts'
import { SERVERS, toggle } from './keystrokes.ts'
import { median } from './median.ts'
import { chartCollection, fluxTree, type Repository } from './repository-files.ts'
import { startServer } from './server.ts'

interface RepositoryFigure {
  repository: string
  work: string
  milliseconds: number
  /** Milliseconds of CPU for parsing all files of the repository. */
  parsing: number
}

/** Milliseconds, by the name of the work. */
type Times = Record<string, number>

const KEYSTROKES = 6

export async function repositoryFigures(): Promise<RepositoryFigure[]> {
  const figures: RepositoryFigure[] = []
  for (const repository of [chartCollection(30), fluxTree(200)]) figures.push(...(await measureRepository(repository)))
  return figures
}

async function measureRepository(repository: Repository): Promise<RepositoryFigure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  try {
    commitFiles(folder, repository.files)
    const parsing = measureParsing(folder)
    const inEditor = await measureEditor(folder, repository)
    const times = { parse: parsing, ...measureCommands(folder, repository), ...inEditor }
    const name = `${repository.name} (${Object.keys(repository.files).length} files)`
    return Object.entries(times).map(([work, milliseconds]) => ({ repository: name, work, milliseconds, parsing }))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function measureParsing(folder: string): number {
  const args = ['test/bench/parse-files.ts', folder]
  return Number(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }))
}

/** Leaves the edit in the folder. */
function measureCommands(folder: string, { files, request, edit }: Repository): Times {
  const check = measureCommand(folder, ['check'], /\b0 errors|no problems/i).cpu
  const explain = measureCommand(folder, ['explain', request], /Allowed/).cpu
  writeFileSync(join(folder, edit.file), toggle(files[edit.file] ?? '', edit.from, edit.to, false).after)
  const diff = measureCommand(folder, ['diff'], new RegExp(`TCP ${edit.to}`)).cpu
  return { check, explain, 'diff of one line': diff }
}

async function measureEditor(folder: string, { files, edit: { file, from, to } }: Repository): Promise<Times> {
  const uri = pathToFileURL(join(folder, file)).href
  const text = files[file] ?? ''
  const server = await startServer(SERVERS.whichrule, folder)
  await server.open(uri, text)
  const keystrokes: number[] = []
  const hoverWaits: number[] = []
  for (let index = 0; index < KEYSTROKES; index++) {
    const { edit, after } = toggle(text, from, to, index % 2 === 1)
    keystrokes.push(await server.edit(uri, edit, after))
  }
  for (let index = 0; index < KEYSTROKES; index++) {
    const { edit, after } = toggle(text, from, to, index % 2 === 1)
    const checked = server.edit(uri, edit, after)
    hoverWaits.push(await server.waitFor('textDocument/hover', { textDocument: { uri }, position: edit }))
    await checked
  }
  await server.stop()
  return { keystroke: median(keystrokes), 'longest wait for a hover after it (elapsed)': Math.max(...hoverWaits) }
}
