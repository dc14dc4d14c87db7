import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { type Container, type PlacedText, type PodTexts, readPodTexts } from '../../../../cluster/read-containers.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'

/** A workload that runs a driver, or part of one. */
export interface Plugin {
  workload: Workload
  texts: PodTexts
  /**
   * The YAML path of the argument, variable or host path that names the driver. For a registrar, the path of its
   * container.
   */
  path: Path
}

export interface Plugins {
  /** Workloads that contain the driver's directory on the node, or its name as a separate word. */
  of(driver: string): readonly Plugin[]
  /** Names in registration paths: "/var/lib/kubelet/plugins/NAME/csi.sock", or csi-plugins. */
  registered: ReadonlySet<string>
  /** DaemonSets with a node-driver-registrar, for any driver. */
  registrars: readonly Plugin[]
}

/**
 * Indexes workloads by the CSI driver names that their pod specs mention. Also collects the names that appear as a
 * kubelet plugin directory (`registered`), and the DaemonSets with a node-driver-registrar.
 */
export function indexCsiPlugins({ workloads }: ManifestIndex): Plugins {
  const byName = new Map<string, Plugin[]>()
  const registered = new Set<string>()
  const registrars: Plugin[] = []
  for (const workload of workloads) {
    const texts = readPodTexts(workload)
    for (const { text, path } of placedTexts(texts)) {
      if (hasPlaceholder(text)) continue
      const directory = directoryIn(text)
      if (directory !== undefined) registered.add(directory)
      for (const name of new Set([...(directory === undefined ? [] : [directory]), ...namesIn(text)])) {
        const pluginsWithName = byName.get(name)
        if (!pluginsWithName) byName.set(name, [{ workload, texts, path }])
        else if (pluginsWithName.at(-1)?.workload !== workload) pluginsWithName.push({ workload, texts, path })
      }
    }
    const registrar = workload.kind === 'DaemonSet' && texts.containers.find(isRegistrar)
    if (registrar) registrars.push({ workload, texts, path: registrar.path })
  }
  return { of: driver => byName.get(driver) ?? [], registered, registrars }
}

const placedTexts = ({ containers, hostPaths }: PodTexts): PlacedText[] => [
  ...containers.flatMap(({ texts }) => texts),
  ...hostPaths,
]

/** Recognizes a node-driver-registrar by its image or by --kubelet-registration-path. */
const isRegistrar = ({ image, texts }: Container): boolean =>
  image.includes('driver-registrar') || texts.some(({ text }) => text.includes('-kubelet-registration-path'))

const DIRECTORY = /\/(?:csi-)?plugins\/([a-z0-9][a-z0-9.-]*)(?:\/|$)/i

const directoryIn = (text: string): string | undefined => DIRECTORY.exec(text)?.[1]

/** Splits a string into candidate driver names. Finds x in "--drivername=x", "x" and "exec driver --name x". */
const namesIn = (text: string): string[] => text.split(/[\s="']/).filter(word => word !== '')

const ATTACHER_IMAGE = /(?:csi|external)-attacher/

/** Checks whether a workload runs the external-attacher. An image that a template fills in may be the attacher. */
export const mayAttach = (workload: Workload): boolean =>
  readPodTexts(workload).containers.some(({ image }) => ATTACHER_IMAGE.test(image) || hasPlaceholder(image))
