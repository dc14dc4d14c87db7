/**
 * Decides which folders and files Whichrule reads. The command line, the language server and the extension share this
 * code.
 */

import { prefilter } from './prefilter.ts'

/** Returns the part of a path or URI before its last slash: "a/b" for "a/b/c.yaml", and "" for "c.yaml". */
export const folderOfPath = (path: string): string => path.slice(0, Math.max(path.lastIndexOf('/'), 0))

/** Returns the part of a path or URI after its last slash. */
export const fileNameOfPath = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

export const PACKAGES_FOLDER = 'node_modules'

const SKIPPED_FOLDERS = ['.git', PACKAGES_FOLDER]

/** Other hidden folders are entered, because manifests are often kept in folders such as .k8s or .github. */
export const isSkippedFolder = (name: string): boolean => SKIPPED_FOLDERS.includes(name)

/** The same folders as `isSkippedFolder`, for an editor's search. */
export const SKIPPED_FOLDERS_GLOB = `**/{${SKIPPED_FOLDERS.join(',')}}/**`

export const GO_VENDOR_FOLDER = 'vendor'

/** "go mod vendor" writes this file next to its copies of dependencies. A vendor folder without it is read like any other. */
export const GO_VENDOR_INDEX = 'modules.txt'

export const GO_VENDOR_INDEX_GLOB = `**/${GO_VENDOR_FOLDER}/${GO_VENDOR_INDEX}`

export const isGoVendorIndex = (uri: string): boolean => uri.endsWith(`/${GO_VENDOR_FOLDER}/${GO_VENDOR_INDEX}`)

/** Whether a file is in the folder of one of these modules.txt files. */
export const isInGoVendorFolder = (uri: string, indexUris: readonly string[]): boolean =>
  indexUris.some(indexUri => uri.startsWith(indexUri.slice(0, -GO_VENDOR_INDEX.length)))

const TEMPLATE_EXTENSIONS = ['j2', 'tmpl', 'gotmpl', 'template']

/** Ansible's templates often have no other extension than ".j2". One that has, such as setup.sh.j2, says what it is. */
const MANIFEST = new RegExp(
  String.raw`(?:^|[/\\])(?:Kustomization|[^/\\.]+\.j2)$|\.tpl$|\.(?:ya?ml|json)(?:\.(?:${TEMPLATE_EXTENSIONS.join('|')}))?$`,
  'i',
)

/**
 * Matches files that can affect what is deployed without containing objects: Helm values, a generator's "envs", and
 * Flux's .sourceignore.
 */
export const mayBeDataFile = (name: string): boolean => /\.ya?ml$|\w\.env$|\.sourceignore$/i.test(name)

/**
 * Checks whether a folder scan reads the file: YAML, JSON, templates such as ".yaml.j2", Helm's ".tpl", and data files.
 */
export const isManifestFileName = (name: string): boolean => MANIFEST.test(name) || mayBeDataFile(name)

/** Matches YAML, also with one more ending such as ".yaml.tftpl". */
export const isYamlFileName = (name: string): boolean => /\.ya?ml(?:\.\w+)?$/i.test(name)

/** Like `isYamlFileName`, for a relative path in which no file or folder is hidden. */
export const isVisibleYamlFile = (path: string): boolean => isYamlFileName(path) && !/(?:^|\/)\.[^./]/.test(path)

const MANIFEST_PATTERNS = ['*.yaml', '*.yml', '*.json'].flatMap(pattern => [
  pattern,
  ...TEMPLATE_EXTENSIONS.map(extension => `${pattern}.${extension}`),
])

/** The files of `isManifestFileName`, and some more that end in ".j2", for an editor's search. */
export const MANIFESTS_GLOB = `**/{${MANIFEST_PATTERNS.join(',')},*.j2,*.tpl,*.env,.sourceignore,Kustomization}`

const SCRIPT =
  /\.(?:sh|bash|zsh|fish|just|ps1|cmd|bat|mk)$|(?:^|[/\\])(?:Makefile|GNUmakefile|makefile|Tiltfile|[Jj]ustfile|\.envrc)$/

const PROGRAM =
  /\.(?:groovy|py|mjs|[Jj]enkins[Ff]ile)$|(?:^|[/\\])(?:\.?mise\.toml|deploy[\w-]*\.[jt]s)$|(?:^|[/\\])[Jj]enkins[Ff]ile(?:[._-](?!.*\.(?:ya?ml|json|md)$)[^/\\]*)?$/

/** A program whose strings are searched for commands, such as a Jenkinsfile. Python keeps the packages of a virtual environment in site-packages. */
export const isProgramFileName = (path: string): boolean => PROGRAM.test(path) && !/site-packages[/\\]/.test(path)

/** Matches source files, except tests and type declarations. A snapshot only has those of `isProgramFileName`. */
export const isCodeFileName = (path: string): boolean =>
  /(?<![._](?:test|spec|d))\.(?:[cm]?[jt]s|py|go|groovy|rb|nu|nix|pl|php|lua|cs|java|kts?)$/.test(path) &&
  !/site-packages[/\\]/.test(path)

/** Whether a program starts processes, and has a string such as "bin/deploy". */
const mayRunScriptWithoutExtension = (text: string): boolean =>
  /subprocess|\bsystem\(|\b(?:sh|run)[ (]+["']/.test(text) &&
  /["'](?:(?:ba)?sh |\w+=\S{0,99} ){0,9}[\w.${}-]{1,99}\/[\w/-]{1,99}["' ]/.test(text)

/** Whether a program has nothing to do with an installation. A post-renderer reads standard input, and a caller names a script or make. A repository can have thousands of other files. */
export const isUnrelatedProgram = (path: string, text: string): boolean =>
  isProgramFileName(toTypedPathOfText(path, text)) &&
  !/helm|terraform|terragrunt|tofu|TF_VAR_|stdin|fileinput|\.sh\b|["'`]make\b/i.test(text) &&
  !mayRunScriptWithoutExtension(text)

/** Terragrunt can include any such file. Hidden ones are locks and the settings of linters. */
export const isTerragruntFile = (path: string): boolean =>
  /(?:^|[/\\])[^./\\][^/\\]*\.hcl$/.test(path) && !/\.terra(?:form|grunt-cache)[/\\]/.test(path)

/** A shell script, a Makefile, a Tiltfile, a justfile, a program or a file of Terragrunt. It has no YAML documents. */
export const isScriptFileName = (path: string): boolean =>
  SCRIPT.test(path) || isProgramFileName(path) || isTerragruntFile(path)

/** Whether only its first line can tell that a file is a script, because its name has no extension and no known meaning. */
export const mayHaveShebang = (path: string): boolean =>
  /(?:^|[/\\])\.?[^./\\]+$/.test(path) && !isScriptFileName(path) && !isManifestFileName(path)

/** Linux reads this many bytes to find a script's interpreter (BINPRM_BUF_SIZE). */
export const SHEBANG_BYTES = 256

/** A file with another shebang is no script to Whichrule. It can be a manifest that kubectl applies. */
const INTERPRETERS = [
  { pattern: /^(?:a|ba|da|m?k|z)?sh$/, extension: '.sh' },
  { pattern: /^(?:python[\d.]*|uv|groovy|node|deno|bun|ruby|perl)$/, extension: '.py' },
] as const

/** Finds the extension that the first line stands for. */
function findShebangExtension(start: string): '.sh' | '.py' | undefined {
  const command = /^#!(?:[ \t]*\/|\w).*/.exec(start.slice(0, SHEBANG_BYTES))?.[0].slice(2)
  if (command === undefined) return undefined
  const words = command.trim().split(/\s+/).map(fileNameOfPath)
  const interpreter = words.find(word => !/^(?:env|busybox|with-contenv|-.*|\w+=.*)$/.test(word)) ?? ''
  return INTERPRETERS.find(({ pattern }) => pattern.test(interpreter))?.extension
}

export interface FileWithText {
  path: string
  text(): string
  /** A file that is read lazily has this, so that a large binary is not loaded for its first line. */
  readStart?(): string
}

/**
 * Returns the path by which the functions of this module can tell a file's type. For a script without an extension, it ends in
 * ".sh" if the shebang names a shell, and in ".py" for a language such as Python. All other paths are unchanged.
 */
export const toTypedPath = (file: FileWithText): string =>
  mayHaveShebang(file.path) ? file.path + (findShebangExtension(file.readStart?.() ?? file.text()) ?? '') : file.path

export const toTypedPathOfText = (path: string, text: string): string => toTypedPath({ path, text: () => text })

/** Whether a file is a script without an extension. `readStart` is only called if the name allows that. */
export const isShebangScript = (path: string, readStart: () => string): boolean =>
  toTypedPath({ path, text: readStart }) !== path

/** helmfile and Terraform render files with these extensions. */
const isInstallerTemplate = (path: string): boolean => /\.(?:gotmpl|tftpl|tmpl)$/.test(path)

/** Terraform and Terragrunt keep copies of remote modules in hidden folders. */
export const isTerraformModuleFile = (path: string): boolean =>
  /\.(?:tf|tofu)(?:\.json)?$/.test(path) && !/\.terra(?:form|grunt-cache)[/\\]/.test(path)

export const isTerraformVariablesFile = (path: string): boolean => /\.tfvars(?:\.json)?$/.test(path)

/** A file in the syntax of HCL. */
export const isTerraformFile = (path: string): boolean => /\.(?:tf|tofu|tfvars)$/.test(path)

/** Helm packages a chart as NAME-VERSION.tgz, and also installs a .tar.gz file. */
export const isArchive = (path: string): boolean => /\.(?:tgz|tar\.gz)$/.test(path)

/** A file that can say how a chart is installed, or be that chart, and is not named like a manifest. It is only read as context. */
export const isInstallerFileName = (path: string): boolean =>
  isScriptFileName(path) ||
  isTerraformFile(path) ||
  isArchive(path) ||
  (isInstallerTemplate(path) && !isManifestFileName(path))

/** The files of `isInstallerFileName`, and templates such as ".yaml.gotmpl", for an editor's search. */
export const INSTALLER_FILES_GLOB =
  '**/{*.sh,*.bash,*.zsh,*.fish,*.just,*.mjs,deploy*.js,deploy*.ts,mise.toml,.mise.toml,*.ps1,*.cmd,*.bat,*.mk,Makefile,GNUmakefile,makefile,Tiltfile,justfile,Justfile,.envrc,Jenkinsfile*,JenkinsFile*,jenkinsfile*,jenkinsFile*,*.Jenkinsfile,*.JenkinsFile,*.jenkinsfile,*.jenkinsFile,*.groovy,*.py,*.hcl,*.gotmpl,*.tftpl,*.tmpl,*.tf,*.tofu,*.tfvars,*.tgz,*.tar.gz}'

/** The "scripts" of a package.json are shell commands. */
const isPackageFile = (path: string): boolean => /(?:^|[/\\])package\.json$/.test(path)

/** Whether installers can need a file's text. A template with values often has the extension of a manifest. */
export const mayMatterToInstallers = (path: string): boolean =>
  isInstallerFileName(path) ||
  isPackageFile(path) ||
  /\.(?:gotmpl|tmpl|tpl|template|(?:tf|tofu|tfvars)\.json)$/.test(path)

/** Argo CD builds these files, and Whichrule does not. */
export const isJsonnetFile = (path: string): boolean => /\.(?:jsonnet|libsonnet)$/.test(path)

/** Returns one Jsonnet file for each folder, which is enough to tell that the folder has objects that are not read. */
export function sampleJsonnetFiles(paths: readonly string[]): Set<string> {
  const jsonnetPaths = paths.filter(path => path.endsWith('.jsonnet'))
  return new Set(new Map(jsonnetPaths.map(path => [path.replace(/[^/\\]*$/, ''), path])).values())
}

/** Go source or a go.mod. It has no YAML documents, and only matters for the permissions that an operator needs. */
export const isGoFile = (path: string): boolean => path.endsWith('.go') || isGoModuleFile(path)

export const isGoModuleFile = (path: string): boolean => /(?:^|[/\\])go\.mod$/.test(path)

export const GO_FILES_GLOB = '**/{*.go,go.mod}'

/** A file that controller-gen can read. Like the go command, it skips tests, vendored code, and folders that start with "_". */
export const isGoSource = (path: string): boolean =>
  isGoFile(path) && !path.endsWith('_test.go') && !isSkippedByGo(path)

/** Whether a relative path is in a folder that the go command does not count as part of the program. */
export const isSkippedByGo = (path: string): boolean => /(?:^|[/\\])(?:vendor|testdata|_[^/\\]*)[/\\]/.test(path)

/** Whether a Go file is worth keeping: for its markers, its calls of the event recorder, or its version of controller-runtime. */
export const mayMatterInGo = prefilter(
  (text: string) => mayHaveGoMarkers(text) || /GetEventRecorder\s*\(|controller-runtime\s+v\d/.test(text),
)

/** Also true for a marker with a typo in one of its words. */
export const mayHaveGoMarkers = prefilter((text: string) =>
  /builder:+ ?rbac|\+ ?k\w+:rbac|builder:\w+:groups=/i.test(text),
)

export const CHART_FILE = 'Chart.yaml'

/** Matches at each path segment where the remainder is a valid path inside a chart or one of its subcharts. */
const START_OF_CHART = /(?<=^|\/)(?=(?:charts\/[^/]+\/)*(?:templates\/|crds\/|Chart\.yaml$|values\.yaml$))/g

/** The folders in which a Chart.yaml would make this file part of a chart or of its subcharts. */
export function chartFoldersAround(path: string): string[] {
  return Array.from(path.matchAll(START_OF_CHART), ({ index }) => path.slice(0, Math.max(index - 1, 0)))
}

export const isChartFile = (path: string): boolean => `/${path}`.endsWith(`/${CHART_FILE}`)

/** Helm shows the output of this template to the user, and never applies it (pkg/action/action.go in Helm 3.19). */
export const isChartNotes = (path: string): boolean => path.endsWith('NOTES.txt')

export const KUSTOMIZATION_FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export const isKustomization = (uri: string): boolean =>
  KUSTOMIZATION_FILES.includes(uri.slice(Math.max(uri.lastIndexOf('/'), uri.lastIndexOf('\\')) + 1))

/** Returns the file that a drop-in is merged into: "config.yaml" for "config.yaml.d/audit.yaml". Other paths are unchanged. */
export const withoutDropIn = (path: string): string => path.replace(/(\.ya?ml)\.d\/[^/]+$/, '$1')
