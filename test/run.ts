/**
 * Runs the test files under test/, or those whose path contains one of the given words. --quick: only those that need
 * neither a build nor much time. --watch: these, and after each change those that it may concern.
 */
import { readdirSync, readFileSync, watch } from 'node:fs'
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../scripts/paths.ts'
import { bundle, bundleOf } from './bundle.ts'
import { runInProcess } from './processes.ts'
import type { FileResult } from './worker.ts'

/** These need the built programs or several seconds of CPU. Each runs in a process of its own. */
const SLOW = [
  /^(cli|editor|fuzz|growth|other-editors|runner|site)\//,
  /^lsp\/(long-answers|process|worker)/,
  /^unit\/(client\/package|corpus|network-policy\/reach\/agrees|notices|safe-fixes|service\/unfinished)/,
  /hostile|property/,
]

/** These control the window of an editor, one after another. */
const IN_WINDOW = /^editor\//

const args = process.argv.slice(2)
const words = args.filter(arg => !arg.startsWith('--'))

if (args.includes('--watch')) await watchQuickTests()
else {
  const files = args.includes('--quick') ? testFiles().filter(file => !isSlow(file)) : testFiles()
  await bundle(['worker.ts', ...files])
  const results = await run(files)
  process.exitCode = results.some(({ passed }) => passed > 0) && results.every(isGreen) ? 0 : 1
}

function testFiles(): string[] {
  return readdirSync(`${root}/test`, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.test.ts') && (words.length === 0 || words.some(word => file.includes(word))))
    .sort()
}

function isSlow(file: string): boolean {
  return SLOW.some(part => part.test(file))
}

function isGreen({ failures }: FileResult): boolean {
  return failures.length === 0
}

async function run(files: readonly string[]): Promise<FileResult[]> {
  const inWindow = files.filter(file => IN_WINDOW.test(file))
  const slow = files.filter(file => isSlow(file) && !IN_WINDOW.test(file))
  const others = files.filter(file => !isSlow(file))
  // Editors often wait. Other tests use that time, and give way to them.
  const options = { nice: inWindow.length > 0 ? 5 : 0, onResult: printResult }
  const computing = Array.from({ length: availableParallelism() }, async () => {
    const results: FileResult[] = []
    for (let file = slow.shift(); file !== undefined; file = slow.shift())
      results.push(...(await runInProcess([file], options)))
    return [...results, ...(await runInProcess(others, options))]
  })
  const results = (await Promise.all([runInWindows(inWindow), ...computing])).flat()
  const passed = results.reduce((sum, result) => sum + result.passed, 0)
  const failures = results.flatMap(result => result.failures)
  for (const failure of failures) print(failure)
  process.stdout.write(`\n${passed} passed, ${failures.length} failed\n`)
  return results
}

/** A busy machine loses a click or a key now and then, so failed files run once more, and that result counts. */
async function runInWindows(files: readonly string[]): Promise<FileResult[]> {
  const results: FileResult[] = []
  for (const file of files) {
    const first = await runInProcess([file], { onResult: printResult })
    for (const failure of first.flatMap(({ failures }) => failures)) print(`${failure}\nIt runs once more.`)
    results.push(...(first.every(isGreen) ? first : await runInProcess([file], { onResult: printResult })))
  }
  return results
}

function printResult(result: FileResult, milliseconds: number): void {
  const mark = isGreen(result) ? '✔' : '✖'
  process.stdout.write(`${mark} test/${result.file} (${(milliseconds / 1000).toFixed(1)} s)\n`)
}

function print(failure: string): void {
  process.stdout.write(`\n✖ ${failure.trimEnd().replaceAll('\n', '\n  ')}\n`)
}

function codeOf(file: string): string {
  return readFileSync(bundleOf(file), 'utf8')
}

/** Changed code only concerns the tests that import it. Other files are data, which any test may read. */
async function watchQuickTests(): Promise<void> {
  const changed = new Set<string>()
  for (const folder of ['client/src', 'docs', 'examples', 'server/src', 'snippets', 'test'])
    watch(`${root}/${folder}`, { recursive: true }, (_, file) => {
      if (file && !file.startsWith('generated')) changed.add(file)
    })
  const passedWith = new Map<string, string>()
  for (;;) {
    const files = testFiles().filter(file => !isSlow(file))
    // If it fails, it prints why.
    const isCompiled = await bundle(['worker.ts', ...files]).then(
      () => true,
      () => false,
    )
    if (isCompiled) {
      const concerned = files.filter(file => codeOf(file) !== passedWith.get(file))
      for (const { file } of (await run(concerned)).filter(isGreen)) passedWith.set(file, codeOf(file))
    }
    process.stdout.write('\nWaiting for changes. Press Ctrl+C to stop.\n')
    while (changed.size === 0) await sleep(100)
    await sleep(100)
    if ([...changed].some(file => !file.endsWith('.ts'))) passedWith.clear()
    changed.clear()
  }
}
