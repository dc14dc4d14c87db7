/**
 * The language client is a separate bundle. It is only loaded when a policy is found, because most YAML files contain
 * no policy.
 */
export { LanguageClient, TransportKind } from 'vscode-languageclient/node'
