/**
 * Runs the benchmarks, and prints Whichrule's times next to those of baseline programs. Compare rows only within one
 * run. Needs Linux and `npm run build`. Sections that load the server's sources import them only when they run.
 */

import { installedPackage } from '../install/npm-packages.ts'
import { GROWTH_GOAL, measureGrowth } from './growth.ts'
import { SCENARIOS } from './growth-scenarios.ts'
import { COMPARISONS, measureComparison } from './peers.ts'
import { programFigures } from './programs.ts'
import { ONE_POLICY, WORKLOADS } from './workloads.ts'

const ratio = (slow: number, fast: number): string => `${(slow / Math.max(fast, 0.001)).toFixed(1)}x`

/** Arguments select the sections with these names, and the language server workloads whose name contains one. */
const words = process.argv.slice(2)
const workloads = WORKLOADS.filter(({ name }) => words.length === 0 || words.some(word => name.includes(word)))

if (workloads.length > 0) {
  const { measureEdits, SERVERS } = await import('./keystrokes.ts')
  console.log('Language servers: CPU in ms until the server is idle again, memory in MiB')
  const packages = await installedPackage('yaml-language-server@2.0.0')
  const other = [`${packages}/yaml-language-server/bin/yaml-language-server`, '--stdio']
  const floor = await measureEdits(ONE_POLICY, SERVERS.floor)
  const rows = []
  for (const workload of workloads) {
    for (const [server, args] of Object.entries({ whichrule: SERVERS.whichrule, 'yaml-language-server': other })) {
      const { start, open, edit, peak } = await measureEdits(workload, args)
      rows.push({
        'edited text': workload.name,
        server,
        start: start.toFixed(),
        open: open.toFixed(),
        'one edit': edit.toFixed(1),
        'edit / floor': ratio(edit, floor.edit),
        'peak memory': peak.toFixed(),
      })
    }
  }
  console.table(rows)
  console.log(
    `The floor is a server that only parses and validates one NetworkPolicy: ${floor.edit.toFixed(1)} ms for an edit`,
  )
}

if (words.length === 0 || words.includes('chart')) {
  const { chartFigures } = await import('./chart.ts')
  console.log('A keystroke in a chart like WordPress (ms of CPU in the language server)')
  console.table(await chartFigures())
}

if (words.length === 0 || words.includes('repositories')) {
  const { repositoryFigures } = await import('./repositories.ts')
  console.log('A collection of charts and a Flux tree, next to parsing their files (ms of CPU)')
  console.table(
    (await repositoryFigures()).map(({ repository, work, milliseconds, parsing }) => ({
      repository,
      work,
      ms: milliseconds.toFixed(),
      'work / parse': ratio(milliseconds, parsing),
    })),
  )
}

if (words.length === 0 || words.includes('diff')) {
  const { diffFigures } = await import('./diff.ts')
  console.log('A diff of 1,000 applications, which may cost 2.5 times one reach and one permissions (ms of CPU)')
  console.table(
    diffFigures().map(({ change, diff, questions }) => ({
      change,
      diff: diff.toFixed(),
      'reach + permissions': questions.toFixed(),
      ratio: ratio(diff, questions),
    })),
  )
}

if (words.length === 0 || words.includes('cidrs')) {
  const { cidrGroupFigures } = await import('./diff.ts')
  console.log('A diff next to an unchanged CiliumCIDRGroup. Ten times the CIDRs may cost 20 times as much (ms of CPU)')
  const figures = cidrGroupFigures()
  console.table(
    figures.map(({ cidrs, diff }) => ({
      CIDRs: cidrs,
      diff: diff.toFixed(),
      ratio: ratio(diff, figures[0]?.diff ?? 0),
    })),
  )
}

if (words.length === 0 || words.includes('allow')) {
  const { allowFigures } = await import('./diff.ts')
  console.log('One allow among 100 applications, which may cost one diff for each of a few candidates (ms of CPU)')
  console.table(
    allowFigures().map(({ request, allow, diff }) => ({
      request,
      allow: allow.toFixed(),
      diff: diff.toFixed(),
      ratio: ratio(allow, diff),
    })),
  )
}

if (words.length === 0 || words.includes('replay')) {
  const { replayFigures } = await import('./audit-log.ts')
  console.log(
    'Replaying an audit log of 200 MB (ms of CPU). explain may cost twice the baseline, and both commands 300 MiB',
  )
  const figures = replayFigures()
  console.table(
    figures.map(({ program, cpu, memory }) => ({
      program,
      CPU: cpu.toFixed(),
      ratio: ratio(cpu, figures[0]?.cpu ?? 0),
      MiB: memory.toFixed(),
    })),
  )
}

if (words.length === 0 || words.includes('paths')) {
  const { adminPathFigures } = await import('./admin-paths.ts')
  console.log('All paths to cluster-admin, next to who can send one request (ms of CPU)')
  console.table(
    adminPathFigures().map(({ subjects, paths, holders }) => ({
      subjects,
      paths: paths.toFixed(),
      'one request': holders.toFixed(),
      ratio: ratio(paths, holders),
    })),
  )
}

if (words.length === 0 || words.includes('usage')) {
  const { usageFigures } = await import('./audit-log.ts')
  console.log(
    'A log of a million events (ms). permissions may take 1.5 times as long, with the same memory for any length',
  )
  const figures = usageFigures()
  console.table(
    figures.map(({ program, cpu, elapsed, memory }) => ({
      program,
      CPU: cpu.toFixed(),
      elapsed: elapsed.toFixed(),
      'elapsed / coverage': ratio(elapsed, figures[0]?.elapsed ?? 0),
      MiB: memory.toFixed(),
    })),
  )
}

if (words.length === 0 || words.includes('envelope')) {
  const { envelopeFigures } = await import('./audit-log.ts')
  console.log('A million events (ms). An envelope may take 2.5 times as long, with the same memory for any length')
  const figures = envelopeFigures()
  console.table(
    figures.map(({ program, cpu, elapsed, memory }) => ({
      log: program,
      CPU: cpu.toFixed(),
      elapsed: elapsed.toFixed(),
      'elapsed / raw': ratio(elapsed, figures[0]?.elapsed ?? 0),
      MiB: memory.toFixed(),
    })),
  )
}

if (words.length === 0 || words.includes('growth')) {
  console.log(`Ten times the input may cost ${GROWTH_GOAL} times the CPU and the peak memory, both above start-up`)
  console.table(SCENARIOS.map(measureGrowth))
  console.log('A ratio with ~ is an estimate, because the cost at N is within the noise of the start-up')
}

if (words.length === 0 || words.includes('peers')) {
  console.log('whichrule check, next to a shell loop that only renders the same input (ms of CPU, medians of 3 runs)')
  const rows = []
  for (const comparison of COMPARISONS) {
    const figures = await measureComparison(comparison)
    if (!figures) continue
    const { input, peer, check, loop } = figures
    rows.push({ input, peer, check, loop, 'check / loop': `${(check / loop).toFixed(2)}x` })
  }
  if (rows.length > 0) console.table(rows)
}

if (words.length === 0) {
  const { questionFigures } = await import('./questions.ts')
  const { parseFigures } = await import('./parse-after-edit.ts')
  const { evaluationFigures } = await import('./evaluation.ts')
  const { logFigures } = await import('./audit-log.ts')
  console.log('Programs (ms)')
  const programs = programFigures()
  const [bare] = programs
  console.table(
    programs.map(({ program, cpu, elapsed }) => ({
      program,
      CPU: cpu.toFixed(),
      'more than node': (cpu - (bare?.cpu ?? 0)).toFixed(),
      elapsed: elapsed.toFixed(),
    })),
  )

  console.log('Reading an audit log of 500 MB, on all cores (ms)')
  const readers = await logFigures()
  console.table(
    readers.map(({ program, cpu, elapsed }) => ({
      program,
      CPU: cpu.toFixed(),
      elapsed: elapsed.toFixed(),
      'elapsed / JSON.parse': ratio(elapsed, readers[0]?.elapsed ?? 0),
    })),
  )

  console.log('Reading after a keystroke (ms of CPU)')
  console.table(
    parseFigures().map(({ documents, kibibytes, edit, whole, package: other }) => ({
      documents,
      KiB: kibibytes,
      keystroke: edit.toFixed(2),
      'whole text': whole.toFixed(1),
      'whole / keystroke': ratio(whole, edit),
      'yaml package': other.toFixed(1),
      'package / whole': ratio(other, whole),
    })),
  )

  console.log('Questions to an open workspace of 400 files (ms of CPU)')
  const { first, second } = questionFigures()
  console.table([{ first: first.toFixed(1), second: second.toFixed(1), 'first / second': ratio(first, second) }])

  console.log('Evaluating a request (ns of CPU)')
  console.table(evaluationFigures())
}
