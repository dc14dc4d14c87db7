/** Compares `whichrule check` with Helm and kustomize, which only render the same input. */
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Files, measureCommand, measureScript, writeFiles } from './commands.ts'
import { median } from './median.ts'
import { chartCollection, fluxTree } from './repository-files.ts'

export interface Comparison {
  input: string
  files: () => Files
  program: 'helm' | 'kustomize'
  subcommand: string
  /** A glob for the folders that the program renders. */
  folders: string
  /** The file that gets a typo, which has to appear in the output of both programs. */
  policy: string
}

interface PeerFigures {
  input: string
  peer: string
  /** Milliseconds of CPU for `whichrule check`. */
  check: number
  /** Milliseconds of CPU for the shell loop. */
  loop: number
}

export const COMPARISONS: readonly Comparison[] = [
  {
    input: '40 charts',
    files: () => chartCollection(40).files,
    program: 'helm',
    subcommand: 'template',
    folders: 'charts/*',
    policy: 'charts/app39/templates/networkpolicy.yaml',
  },
  {
    input: '60 overlays of 20 bases',
    files: () => Object.fromEntries(Object.entries(fluxTree(20).files).filter(([path]) => path.startsWith('apps/'))),
    program: 'kustomize',
    subcommand: 'build',
    folders: 'apps/*/dev apps/*/staging apps/*/prod',
    policy: 'apps/app19/base/policy.yaml',
  },
]

/** The medians of 3 rounds, in which the programs take turns. Undefined if the peer is missing. */
export async function measureComparison(comparison: Comparison): Promise<PeerFigures | undefined> {
  const { input, program, subcommand, folders } = comparison
  const path = await findPeer(comparison)
  if (path === undefined) return undefined
  using folder = mkdtempDisposableSync(join(tmpdir(), 'whichrule-bench-'))
  writeFiles(folder.path, plantTypo(comparison))
  const script = `for folder in ${folders}; do "$1" ${subcommand} "$folder"; done`
  const rounds = Array.from({ length: 3 }, () => ({
    check: measureCommand(folder.path, ['check'], /podSelektor/).cpu,
    loop: measureScript(folder.path, script, [path], /podSelektor/),
  }))
  const [check, loop] = [median(rounds.map(round => round.check)), median(rounds.map(round => round.loop))]
  return { input, peer: `${program} ${subcommand}`, check, loop }
}

function plantTypo({ files, policy }: Comparison): Files {
  const original = files()
  return { ...original, [policy]: (original[policy] ?? '').replace('podSelector', 'podSelektor') }
}

async function findPeer({ input, program }: Comparison): Promise<string | undefined> {
  // The import looks for kube-apiserver and runs it, which the other sections do not need.
  const { findProgram } = await import('../cluster/control-plane/programs.ts')
  try {
    return await findProgram(program)
  } catch (error) {
    console.log(`The row for ${input} is skipped. ${error instanceof Error ? error.message : error}`)
    return undefined
  }
}
