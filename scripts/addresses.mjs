/** The public addresses of a release. They are undefined in any other build. */

/** The address of the repository on GitHub, which the release workflow sets. */
export const repositoryAddress = process.env.WHICHRULE_REPOSITORY || undefined

/** The address at which GitHub Pages serves the repository's site. It ends with a slash. */
export const siteAddress = repositoryAddress && toSiteAddress(repositoryAddress)

function toSiteAddress(repository) {
  const [, owner, name] = new URL(repository).pathname.split('/')
  return `https://${owner.toLowerCase()}.github.io/${name}/`
}
