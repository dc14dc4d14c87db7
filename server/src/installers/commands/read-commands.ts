/** Reads helm install and helm upgrade in shell scripts, Makefiles, npm scripts, GitHub workflows and GitLab jobs, and in code of other languages. */

import { fileNameOfPath, folderOfPath, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles, InstallerReader, InstallPlan } from '../plan.ts'
import { locateText } from '../unevaluated-text.ts'
import { readJobs } from './alternatives.ts'
import { describeCall, isMakefile, mayHaveCommands, mentionsScript } from './callers.ts'
import { listForeignJobs } from './foreign-code.ts'
import { listGitHubJobs } from './github.ts'
import { listGitLabJobs } from './gitlab.ts'
import { listPipelineFiles } from './gitlab-includes.ts'
import { listMakeJobs } from './makefile.ts'
import { listNpmJobs } from './npm-scripts.ts'
import { listCallers, readPassed } from './passed-variables.ts'
import { createPaths, type Paths, rootOf } from './paths.ts'
import type { Job, Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseScriptFile } from './script.ts'
import { Shell } from './shell.ts'
import { HERE, START } from './symbols.ts'
import { HELM_IN_YAML } from './yaml-code.ts'

function createScriptScope(file: ChartFile, run: Run): Scope {
  const scope = new Scope(run.symbols)
  scope.set('PWD', START)
  for (const name of ['0', 'BASH_SOURCE']) scope.set(name, `${HERE}/${fileNameOfPath(file.path)}`)
  return scope
}

/** Skips a script without the word "install" or "upgrade" outside of its comments, unless it sources another file. */
const mayRunInstall = prefilter((file: ChartFile) =>
  /\b(?:install|upgrade|template)\b|(?:^|[;&|(){!]|\b(?:if|then|else|do|eval|command))[ \t"']*(?:source|\.)\s/m.test(
    file.text().replace(/^[ \t]*#.*/gm, ''),
  ),
)

function runScriptFile(file: ChartFile, run: Run): void {
  const shell = new Shell(run, createScriptScope(file, run))
  shell.scope.set('@', run.symbols.optional('@'))
  for (const [name, value] of readPassed(listCallers(run.paths.files)(file), run.symbols)) shell.scope.set(name, value)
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
    pattern: /\.(?:ba|z)?sh$/,
    starts: ['own', 'root'],
    listJobs: file => [{ name: file.path, evaluate: run => runScriptFile(file, run) }],
    mayInstall: mayRunInstall,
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

const foreignJobsOf = memoizeByObject((file: ChartFile) =>
  !/\.ya?ml$/.test(file.path) || HELM_IN_YAML.test(file.text()) ? listForeignJobs(file) : [],
)

const FOREIGN_FORMAT: (typeof FORMATS)[number] = {
  pattern: /\.ya?ml$/,
  starts: ['own', 'root'],
  listJobs: foreignJobsOf,
}

const hasHelm = memoizeByObject((file: ChartFile) => /helm/i.test(file.text()))
const hasVerb = memoizeByObject(
  (file: ChartFile) =>
    /install|upgrade|hart[\w-]*:/.test(file.text()) ||
    (file.text().includes(' template ') && /apply|create|replace/.test(file.text())),
)

/** A script, a Makefile or a pipeline. */
export interface Program {
  file: ChartFile
  format: (typeof FORMATS)[number]
  parts: readonly ChartFile[]
}

function addCalls(plans: InstallPlan[], script: ChartFile, programs: readonly Program[]): InstallPlan[] {
  const callers = programs
    .filter(({ parts }) =>
      parts.some(part => (part !== script || isMakefile(part)) && mentionsScript(part.text(), script)),
    )
    .map(({ parts, file }) => ({
      parts,
      title: `a call of ${isMakefile(script) ? 'make' : fileNameOfPath(script.path)}`,
      origin: locateText(
        parts.find(part => mentionsScript(part.text(), script)) ?? file,
        fileNameOfPath(script.path),
        'make ',
      ),
      text: describeCall(parts, script),
    }))
    .filter(({ text }) => text !== '')
  const paths = callers.flatMap(({ parts }) => parts.filter(part => part !== script).map(({ path }) => path))
  return plans.map(each => ({
    ...each,
    calls: [...(each.calls ?? []), ...callers.map(({ title, origin, text }) => ({ title, origin, text }))],
    inputs: [...each.inputs, ...paths],
  }))
}

/** Lists the files whose own language is evaluated. */
export const listPrograms = memoizeByObject((files: InstallerFiles) =>
  files.files.flatMap((file): Program[] => {
    const path = toTypedPath(file)
    const format = FORMATS.find(({ pattern }) => pattern.test(path))
    return format && !file.unreadReason ? [{ file, format, parts: format.listParts?.(file, files) ?? [file] }] : []
  }),
)

export const listEvaluatedFiles = memoizeByObject(
  (files: InstallerFiles): ReadonlySet<ChartFile> => new Set(listPrograms(files).flatMap(({ parts }) => parts)),
)

const listForeignPrograms = (files: InstallerFiles): Program[] =>
  files.files
    .filter(file => !listEvaluatedFiles(files).has(file) && mayHaveCommands(file))
    .map(file => ({ file, format: FOREIGN_FORMAT, parts: [file] }))

export function openProgram({ file, format }: Program, files: InstallerFiles): { jobs: Job[]; paths: Paths } {
  const starts = new Set(format.starts.map(start => (start === 'own' ? folderOfPath(file.path) : rootOf(files))))
  const paths = createPaths(files, file, [...starts])
  return { jobs: format.listJobs(file, paths).filter(({ name }) => !files.isForTest?.(name)), paths }
}

export const readHelmCommands: InstallerReader = files => {
  const programs = [...listPrograms(files), ...listForeignPrograms(files)]
  return programs.flatMap(program => {
    const { file, format, parts } = program
    if (!parts.some(hasHelm) || !parts.some(hasVerb) || format.mayInstall?.(file) === false) return []
    const { jobs, paths } = openProgram(program, files)
    const plans = readJobs(jobs, file, parts, paths)
    return plans.length > 0 ? addCalls(plans, file, programs) : []
  })
}
