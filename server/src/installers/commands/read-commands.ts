/** Reads helm install and helm upgrade in shell scripts, Makefiles, npm scripts, GitHub workflows and GitLab jobs. */

import { fileNameOfPath, folderOfPath, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles, InstallerReader, InstallPlan } from '../plan.ts'
import { readJobs } from './alternatives.ts'
import { describeCall, mentionsScript } from './callers.ts'
import { listGitHubJobs } from './github.ts'
import { listGitLabJobs } from './gitlab.ts'
import { listPipelineFiles } from './gitlab-includes.ts'
import { listMakeJobs } from './makefile.ts'
import { listNpmJobs } from './npm-scripts.ts'
import { translateStep } from './other-languages.ts'
import { createPaths, type Paths, rootOf } from './paths.ts'
import type { Job, Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseEmbeddedScript, parseScriptFile } from './script.ts'
import { Shell } from './shell.ts'
import { HERE, START } from './symbols.ts'

function createScriptScope(file: ChartFile, run: Run): Scope {
  const scope = new Scope(run.symbols)
  scope.set('PWD', START)
  for (const name of ['0', 'BASH_SOURCE']) scope.set(name, `${HERE}/${fileNameOfPath(file.path)}`)
  return scope
}

function runWindowsScript(file: ChartFile, run: Run): void {
  const scope = createScriptScope(file, run)
  const code = translateStep(file.text(), file.path.endsWith('.ps1') ? 'pwsh' : 'cmd', scope, run)
  new Shell(run, scope).runScript(parseEmbeddedScript(code, file, { start: 0, end: file.text().length }))
}

/** Skips a script without the word "install" or "upgrade" outside of its comments, unless it sources another file. */
const mayRunInstall = prefilter((file: ChartFile) =>
  /\b(?:install|upgrade)\b|(?:^|[;&|(){!]|\b(?:if|then|else|do|eval|command))[ \t"']*(?:source|\.)\s/m.test(
    file.text().replace(/^[ \t]*#.*/gm, ''),
  ),
)

function runScriptFile(file: ChartFile, run: Run): void {
  const shell = new Shell(run, createScriptScope(file, run))
  shell.scope.set('@', run.symbols.optional('@'))
  shell.runScript(parseScriptFile(file))
  shell.runUncalledFunctions(file.text())
}

const FORMATS: readonly {
  pattern: RegExp
  starts: readonly ('own' | 'root')[]
  listJobs(file: ChartFile, paths: Paths): Job[]
  mayInstall?(file: ChartFile): boolean
  /** The files that can have its commands, if it is not the only one. */
  listParts?(file: ChartFile, files: InstallerFiles): ChartFile[]
}[] = [
  {
    pattern: /\.(?:ba)?sh$/,
    starts: ['own', 'root'],
    listJobs: file => [{ name: file.path, evaluate: run => runScriptFile(file, run) }],
    mayInstall: mayRunInstall,
  },
  {
    pattern: /\.(?:ps1|cmd|bat)$/,
    starts: ['own', 'root'],
    listJobs: file => [{ name: file.path, evaluate: run => runWindowsScript(file, run) }],
  },
  { pattern: /(?:^|\/)(?:GNUm|M|m)akefile$/, starts: ['own'], listJobs: listMakeJobs },
  { pattern: /(?:^|\/)package\.json$/, starts: ['own'], listJobs: listNpmJobs },
  { pattern: /\.mk$/, starts: ['root', 'own'], listJobs: listMakeJobs },
  { pattern: /(?:^|\/)\.github\/workflows\/[^/]+\.ya?ml$/, starts: ['root'], listJobs: listGitHubJobs },
  {
    pattern: /\.gitlab-ci\.ya?ml$/,
    starts: ['root'],
    listJobs: listGitLabJobs,
    listParts: (file, files) => listPipelineFiles(file, files).map(part => part.file),
  },
]

const hasHelm = memoizeByObject((file: ChartFile) => /helm/i.test(file.text()))
const hasVerb = memoizeByObject((file: ChartFile) => /install|upgrade/.test(file.text()))

/** A script, a Makefile or a pipeline. */
export interface Program {
  file: ChartFile
  format: (typeof FORMATS)[number]
  parts: readonly ChartFile[]
}

function addCalls(plans: InstallPlan[], script: ChartFile, programs: readonly Program[]): InstallPlan[] {
  const callers = programs.filter(
    ({ parts }) => !parts.includes(script) && parts.some(part => mentionsScript(part.text(), script)),
  )
  const calls = callers.map(({ file, parts }) => ({
    title: `what ${fileNameOfPath(file.path)} passes`,
    text: describeCall(parts, script),
  }))
  const paths = callers.flatMap(({ parts }) => parts.map(({ path }) => path))
  return plans.map(each => ({
    ...each,
    calls: [...(each.calls ?? []), ...calls],
    inputs: [...each.inputs, ...paths],
  }))
}

export const listPrograms = memoizeByObject((files: InstallerFiles) =>
  files.files.flatMap((file): Program[] => {
    const path = toTypedPath(file)
    const format = FORMATS.find(({ pattern }) => pattern.test(path))
    return format && !file.unreadReason ? [{ file, format, parts: format.listParts?.(file, files) ?? [file] }] : []
  }),
)

/** The files whose commands are evaluated. */
export const listEvaluatedFiles = memoizeByObject(
  (files: InstallerFiles): ReadonlySet<ChartFile> => new Set(listPrograms(files).flatMap(({ parts }) => parts)),
)

export function openProgram({ file, format }: Program, files: InstallerFiles): { jobs: Job[]; paths: Paths } {
  const starts = new Set(format.starts.map(start => (start === 'own' ? folderOfPath(file.path) : rootOf(files))))
  const paths = createPaths(files, file, [...starts])
  return { jobs: format.listJobs(file, paths).filter(({ name }) => !files.isForTest?.(name)), paths }
}

export const readHelmCommands: InstallerReader = files => {
  const programs = listPrograms(files)
  return programs.flatMap(program => {
    const { file, format, parts } = program
    if (!parts.some(hasHelm) || !parts.some(hasVerb) || format.mayInstall?.(file) === false) return []
    const { jobs, paths } = openProgram(program, files)
    const plans = readJobs(jobs, file, parts, paths)
    return plans.length > 0 ? addCalls(plans, file, programs) : []
  })
}
