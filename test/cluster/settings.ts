/** The version of Kubernetes that `npm run test:cluster` compares with. */
import { formatMinor, type Minor, minorOfVersion } from '../../server/src/kubernetes/version.ts'

/** The releases of Kubernetes that conda-forge has, from the oldest that Whichrule supports. */
const RELEASES = ['1.24.3', '1.25.3', '1.29.4', '1.30.3', '1.31.4', '1.32.3', '1.33.4', '1.34.3']

/** It is installed if no version is chosen and no kube-apiserver is found. */
export const DEFAULT_MINOR: Minor = 34

const minorOfRelease = (release: string): Minor => minorOfVersion(release.split('.', 2).join('.'))

/** The release to install, such as "1.30.3" for 30. Throws if there is none. */
export function releaseToInstall(program: string, minor: Minor): string {
  const release = RELEASES.find(one => minorOfRelease(one) === minor)
  if (release !== undefined) return release
  const available = RELEASES.map(minorOfRelease).map(formatMinor).join(', ')
  throw new Error(
    `${program} ${formatMinor(minor)} cannot be installed. Download it into the folder that KUBEBUILDER_ASSETS names, or test one of ${available}.`,
  )
}

function readChosenMinor(): Minor | undefined {
  const version = process.env.WHICHRULE_TEST_KUBERNETES
  if (!version) return undefined
  if (!/^v?1\.\d+(\.\d+)?$/.test(version))
    throw new Error(`WHICHRULE_TEST_KUBERNETES is "${version}". Use a value such as 1.30.`)
  return minorOfRelease(version)
}

export const chosenMinor: Minor | undefined = readChosenMinor()
