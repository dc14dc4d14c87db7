/**
 * The environment for every Git process that contacts a server, including those that kubectl starts for remote
 * kustomizations.
 */
export const GIT_ENVIRONMENT = {
  // kustomize passes "?ref=--upload-pack=COMMAND" to Git as an option. Over SSH or for a local path, Git runs the command.
  GIT_ALLOW_PROTOCOL: 'https:http',
  // Password prompts are disabled, because there is no terminal.
  GIT_TERMINAL_PROMPT: '0',
  GIT_ASKPASS: '',
  GCM_INTERACTIVE: 'never',
  // In a hook of Git, these would direct the download into the user's repository.
  GIT_DIR: undefined,
  GIT_COMMON_DIR: undefined,
  GIT_WORK_TREE: undefined,
  GIT_INDEX_FILE: undefined,
  GIT_OBJECT_DIRECTORY: undefined,
  GIT_ALTERNATE_OBJECT_DIRECTORIES: undefined,
  GIT_SHALLOW_FILE: undefined,
  // Failures are recognized by their English words.
  LC_ALL: 'C',
}
