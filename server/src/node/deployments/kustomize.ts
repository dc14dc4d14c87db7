import { existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { isAbsolute, join, relative, resolve } from 'node:path'
import { filesOf, readKustomization } from '../../workspace/kustomize/kustomization.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { applyEdits, editsFor } from '../../yaml/edit.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseStream } from '../../yaml/stream.ts'
import { withSlashes } from '../files/configuration.ts'
import { realPath } from './paths.ts'
import { type Rendering, type RenderSettings, renderedObjects } from './rendering.ts'
import { runTool } from './run-tool.ts'
import { readDocuments, scalarTextAt } from './written-objects.ts'

const ORIGIN = 'config.kubernetes.io/origin'

/**
 * The output of `kubectl kustomize`, with the files that the objects come from. A kustomization in a temporary folder asks
 * for these: kustomize then adds an annotation to each object, which is removed here.
 */
export async function renderKustomization(path: string, { cwd, signal }: RenderSettings): Promise<Rendering> {
  const folder = realPath(path, cwd)
  const around = realpathSync(mkdtempSync(join(tmpdir(), 'whichrule-')))
  try {
    const resource = withSlashes(relative(around, folder))
    const kustomization = `resources: [${JSON.stringify(resource)}]\nbuildMetadata: [originAnnotations]\n`
    writeFileSync(join(around, 'kustomization.yaml'), kustomization)
    // kustomize only accepts relative paths, and there is none to another drive of Windows.
    const output = await runTool('kubectl', ['kustomize', isAbsolute(resource) ? folder : around], signal)
    const objects = renderedObjects(output, document => {
      const place = originOf(document)
      return { text: withoutOrigin(document), file: place && resolve(around, place) }
    })
    return { objects, ...sourcesOf(folder) }
  } finally {
    rmSync(around, { recursive: true, force: true })
  }
}
/** The file that the annotation names, unless it is in a remote repository. */
function originOf({ root }: YamlDocument): string | undefined {
  const annotation = scalarTextAt(root, ['metadata', 'annotations', ORIGIN]) ?? ''
  const origin = parseStream(annotation).documents[0]?.document.root
  return scalarTextAt(origin, ['repo']) === undefined ? scalarTextAt(origin, ['path']) : undefined
}

function withoutOrigin(document: YamlDocument): string {
  const annotations = deref(nodeAt(document.root, ['metadata', 'annotations']))
  if (annotations?.type !== 'mapping' || !fieldOf(annotations, ORIGIN)) return document.text
  const path = ['metadata', 'annotations', ...(annotations.entries.length > 1 ? [ORIGIN] : [])]
  return applyEdits(document.text, editsFor(document, [{ op: 'remove', path }]))
}

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** The files and folders that a kustomization takes in, also through others, and their patches. */
function sourcesOf(folder: string): Pick<Rendering, 'patches' | 'sources'> {
  const patches: string[] = []
  const sources = new Set<string>()
  const look = (path: string): void => {
    if (sources.has(path)) return
    sources.add(path)
    const file = FILES.map(name => join(path, name)).find(existsSync)
    if (file === undefined) return
    for (const own of readDocuments(file).flatMap(document => readKustomization({ uri: file, document }))) {
      filesOf(own).forEach(look)
      patches.push(...own.patches)
    }
  }
  look(folder)
  return { patches, sources: [...sources] }
}
