/** The first line of the pointer that a commit has in place of a file in Git LFS. */
export const LFS_POINTER_START = 'version https://git-lfs.github.com/spec/v1\n'
