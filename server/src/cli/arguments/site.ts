/**
 * Returns the address of a page such as "ci.html" on Whichrule's site, or of the site itself. Only a release has a site:
 * esbuild.mjs replaces the variable with its address.
 */
export function findSiteAddress(page = ''): string | undefined {
  const site = process.env.WHICHRULE_SITE
  return site ? site + page : undefined
}
