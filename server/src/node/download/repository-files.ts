/** Chooses what is kept of a Git repository, which comes from a server that no one has to trust. */
import { posix } from 'node:path'
import { findOtherToolByFileName, isManifestFileName } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import { CHART_FILE } from './cache.ts'
import { isSafeSegment } from './validate.ts'

const LIMITS = INPUT_LIMITS.download

export interface TreeFile {
  /** From the root of the repository, with "/". */
  path: string
  /** That of its blob. */
  id: string
  size: number
}

/** The modes of links and submodules do not start with 100. */
const REGULAR_FILE = /^100\d{3} blob (\w+) +(\S+)\t(.*)$/s

/** Returns the regular files in the output of "git ls-tree -r -z --long". */
export function parseTreeListing(listing: string): TreeFile[] {
  return listing.split('\0').flatMap(line => {
    const [, id, size, path] = REGULAR_FILE.exec(line) ?? []
    return id === undefined || path === undefined ? [] : [{ path, id, size: Number(size) }]
  })
}

/** Returns the files that a build can read. It throws if they cannot be stored. */
export function selectFilesForBuilds(files: readonly TreeFile[]): TreeFile[] {
  const chartFiles = files.filter(({ path }) => posix.basename(path) === CHART_FILE)
  const chartFolders = new Set(chartFiles.map(({ path }) => posix.dirname(path)))
  const selectedFiles = files.filter(file => canBuildRead(file) || isBelowAny(chartFolders, file.path))
  validateAmount(selectedFiles)
  for (const { path } of selectedFiles) validatePath(path)
  return selectedFiles
}

/** Tells whether a file matters outside of charts. A file of another tool, such as Jsonnet, shows that there is a gap. */
function canBuildRead({ path, size }: TreeFile): boolean {
  if (mayBeGeneratorInput(path)) return size <= LIMITS.generatorInputBytes
  return isManifestFileName(path) || findOtherToolByFileName(path) !== undefined
}

/** Tells whether a generator of kustomize may read a file. A large one without an extension is usually a program. */
function mayBeGeneratorInput(path: string): boolean {
  if (['Kustomization', '.sourceignore'].includes(posix.basename(path))) return false
  return ['', '.env', '.properties'].includes(posix.extname(path))
}

function isBelowAny(folders: ReadonlySet<string>, path: string): boolean {
  for (let folder = posix.dirname(path); !folders.has(folder); folder = posix.dirname(folder))
    if (folder === posix.dirname(folder)) return false
  return true
}

function validateAmount(files: readonly TreeFile[]): void {
  if (files.length === 0) throw new Error('The repository has no manifests or charts.')
  if (files.length > LIMITS.files)
    throw new Error(`The repository's manifests and charts have more than ${formatCount(LIMITS.files)} files.`)
  if (files.reduce((bytes, { size }) => bytes + size, 0) > LIMITS.bytes)
    throw new Error(`The repository's manifests and charts are larger than ${LIMITS.bytes / 1_000_000} MB.`)
}

/** A folder with one of these names would give Git a configuration, which can name programs. The second is for Windows. */
const GIT_FOLDER = /^(?:\.git|git~1)$/i

function validatePath(path: string): void {
  const isValid = path.split('/').every(segment => isSafeSegment(segment) && !GIT_FOLDER.test(segment))
  if (!isValid) throw new Error(`The repository has a file with the invalid path ${path}.`)
}
