const DOCUMENT_START = /^---(?:[ \t].*)?$/m

const POLICY = /^apiVersion[ \t]*:[ \t]*["']?audit\.k8s\.io\//m

/** Anything but comments and white space. */
const CONTENT = /^[^\s#]/m

/** Whether every document of a YAML file is an audit policy, so that one schema can apply to the whole file. */
export function hasOnlyAuditPolicies(text: string): boolean {
  const documents = text.split(DOCUMENT_START).filter(document => CONTENT.test(document))
  return documents.length > 0 && documents.every(document => POLICY.test(document))
}
