import type { RequestBody } from '../../api/request.ts'
import { fileNameOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { suggestResources } from '../../kubernetes/resources.ts'
import type { Arguments } from '../model/flags.ts'
import { AUDIT_POLICY_IS_A_FILE, type Rejected, requestProblem } from '../model/problem.ts'
import type { FileObject, RequestFiles } from '../model/request-files.ts'
import {
  type FindResource,
  type ResolvedResource,
  resolveResourceName,
  resourceOfKind,
} from '../model/resource-words.ts'
import type { Word } from '../model/words.ts'
import type { KubectlCommand } from './commands.ts'

/** An object that a line names, or all or selected objects of a type. */
export interface LineObject extends ResolvedResource {
  /** "" if it is unknown: one of several, or in a file. */
  name: string
  /** The line has a type but no name. */
  many: boolean
  /** Its own namespace: in its file, or written with the name (kubectl cp). */
  namespace?: string
  /** The labels of an object in a known file. */
  labels?: Record<string, string>
  body?: RequestBody | undefined
}

const singleObject = (namedTarget: ResolvedResource, name: string): LineObject => ({
  ...namedTarget,
  name,
  many: false,
})
const manyOf = (namedTarget: ResolvedResource): LineObject => ({ ...namedTarget, name: '', many: true })

/**
 * Resolves the objects that a kubectl command operates on, from -f, -k or its positional arguments. Missing arguments
 * are reported at `endOffset`.
 */
export function parseKubectlObjects(
  commandName: string,
  command: KubectlCommand,
  args: Arguments,
  endOffset: number,
  workspaceFiles?: RequestFiles,
): LineObject[] | Rejected {
  const fileArguments = args.flags.get('--filename')
  // The folder's files are not looked up for -k, because kustomize's output differs from them.
  const kustomizeFolders = args.flags.get('--kustomize')
  const { names: argumentKind, of: defaultType, named: objectWordsEnd } = command
  if (fileArguments && argumentKind !== 'nothing')
    return resolveFileObjects(args.positional, fileArguments, workspaceFiles)
  if (kustomizeFolders && argumentKind !== 'nothing')
    return resolveFileObjects(
      args.positional,
      kustomizeFolders,
      workspaceFiles && { ...workspaceFiles, objectsAt: () => undefined },
    )
  if (argumentKind === 'files') return requestProblem(endOffset, `kubectl ${commandName} needs a file: -f FILE.`)
  if (argumentKind === 'new object') return parseCreatedType(args.positional, endOffset, workspaceFiles?.resource)
  if (commandName === 'cp') return parseCopyPod(args.positional, endOffset)
  // The objects are in the first argument (1), in all but the last (-1), or in all arguments (undefined).
  const objectWords = args.positional.slice(0, objectWordsEnd).filter(word => objectWordsEnd === 1 || !isChange(word))
  return defaultType === undefined
    ? parseTypeAndNames(objectWords, endOffset, commandName, workspaceFiles?.resource)
    : readObjectNames(objectWords, defaultType, workspaceFiles?.resource)
}

/** "app=web", "app-" (removes a label), "key=value:NoSchedule": the changes of label, annotate, taint and set. */
const isChange = ({ text }: Word): boolean => /=|-$|:(?:PreferNoSchedule|NoSchedule|NoExecute)$/.test(text)

/** Parses the standard argument forms: "TYPE/NAME …", "TYPE[,TYPE] [NAME …]" and "all". */
function parseTypeAndNames(
  words: readonly Word[],
  endOffset: number,
  command: string,
  find: FindResource | undefined,
): LineObject[] | Rejected {
  const [first, ...nameWords] = words
  if (!first) return requestProblem(endOffset, `A resource is missing. Example: kubectl ${command} pods.`)
  if (first.text.includes('/')) return parseQualifiedNames(words, find)
  const types = first.text.split(',').flatMap(type => (type === 'all' ? ALL : [type]))
  const resources = types.filter(type => type !== '').map(type => resolveResourceName(type, find))
  if (resources.length * nameWords.length > INPUT_LIMITS.commandObjects) return requestProblem(first.offset, TOO_MANY)
  return resources.flatMap(resource =>
    nameWords.length === 0 ? [manyOf(resource)] : nameWords.map(({ text }) => singleObject(resource, text)),
  )
}

const TOO_MANY = `The command is about more than ${INPUT_LIMITS.commandObjects} objects. Split it.`

/** The resources in the category "all". */
const ALL = [
  'pods',
  'replicationcontrollers',
  'services',
  'daemonsets.apps',
  'deployments.apps',
  'replicasets.apps',
  'statefulsets.apps',
  'horizontalpodautoscalers.autoscaling',
  'cronjobs.batch',
  'jobs.batch',
]

function parseQualifiedNames(words: readonly Word[], find: FindResource | undefined): LineObject[] | Rejected {
  const plain = words.find(({ text }) => !text.includes('/'))
  if (plain)
    return requestProblem(plain.offset, `"${plain.text}" has no type, but other names do. Use TYPE/NAME for each.`)
  return words.map(({ text }) => parseKubectlObject(text, find))
}

/** "deploy/web" */
export function parseKubectlObject(text: string, find?: FindResource): LineObject {
  const slash = text.indexOf('/')
  return singleObject(resolveResourceName(text.slice(0, slash), find), text.slice(slash + 1))
}

/** Parses TYPE/NAME arguments and bare names, which default to `type`. */
function readObjectNames(words: readonly Word[], type: string, find: FindResource | undefined): LineObject[] {
  const usual = resolveResourceName(type)
  if (words.length === 0) return [manyOf(usual)]
  return words.map(({ text }) => (text.includes('/') ? parseKubectlObject(text, find) : singleObject(usual, text)))
}

/**
 * Parses the type in "kubectl create TYPE". The name is left empty, because it is sent in the body and not in the URL.
 */
function parseCreatedType(
  words: readonly Word[],
  end: number,
  find: FindResource | undefined,
): LineObject[] | Rejected {
  const [type] = words
  return type
    ? [singleObject(resolveResourceName(type.text, find), '')]
    : requestProblem(end, 'A type is missing. Example: kubectl create namespace shop.')
}

/** Finds the pod in the arguments of kubectl cp: "[NAMESPACE/]POD:PATH" as the source or the destination. */
function parseCopyPod(words: readonly Word[], end: number): LineObject[] | Rejected {
  const remote = words.map(({ text }) => /^(?:([^/:]+)\/)?([^/:]+):/.exec(text)).find(match => match !== null)
  if (!remote)
    return requestProblem(
      words[0]?.offset ?? end,
      'One side of kubectl cp must be a pod. Example: kubectl cp web-0:/tmp/x ./x.',
    )
  const [, namespace, pod = ''] = remote
  return [{ ...singleObject(resolveResourceName('pods'), pod), ...(namespace && { namespace }) }]
}

/**
 * Resolves the objects for -f. Explicit TYPE/NAME arguments take precedence over the files' content. For an unknown
 * file, the type is guessed from its name ("web-deployment.yaml").
 */
function resolveFileObjects(
  positionalWords: readonly Word[],
  files: readonly Word[],
  workspaceFiles: RequestFiles | undefined,
): LineObject[] | Rejected {
  const names = positionalWords.filter(word => !isChange(word))
  if (names.length > 0) return parseQualifiedNames(names, workspaceFiles?.resource)
  const objects: LineObject[] = []
  for (const file of files) {
    const fileObjects = workspaceFiles?.objectsAt(file.text)
    if (fileObjects?.some(({ apiGroup }) => apiGroup === 'audit.k8s.io'))
      return requestProblem(file.offset, AUDIT_POLICY_IS_A_FILE)
    const type = fileObjects?.length ? undefined : typeInFileName(file.text)
    if (fileObjects?.length) objects.push(...fileObjects.map(ofFile))
    else if (type) objects.push(singleObject(resolveResourceName(type), ''))
    else {
      const message = `"${file.text}" is not among these files. Add its object to the command, for example deployment/web.`
      return requestProblem(file.offset, message)
    }
    if (objects.length > INPUT_LIMITS.commandObjects) return requestProblem(file.offset, TOO_MANY)
  }
  return objects
}

function ofFile({ apiGroup, kind, name, namespace, labels, body }: FileObject): LineObject {
  const namedTarget = resourceOfKind(apiGroup, kind)
  return { ...singleObject(namedTarget, name), labels, body, ...(namespace !== '' && { namespace }) }
}

function typeInFileName(path: string): string | undefined {
  const name = fileNameOfPath(path).slice(0, 253)
  return name
    .split(/[^A-Za-z0-9]+/)
    .reverse()
    .find(word => suggestResources(word).some(({ as }) => as !== 'short name'))
}
