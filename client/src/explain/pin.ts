/** The comment above a policy that keeps its answer visible. A comment has one line. */
export function formatPinComment(request: string, lineOfPolicy: string, eol: string): string {
  const indent = /^[ \t]*/.exec(lineOfPolicy)?.[0] ?? ''
  return `${indent}# explain: ${request.replaceAll(/\s+/g, ' ').trim()}${eol}`
}
