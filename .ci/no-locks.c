// Preloaded, this makes every file lock fail, as on an NFS mount without a lock manager.
#include <errno.h>

int flock(int file, int operation) {
  (void)file;
  (void)operation;
  errno = ENOLCK;
  return -1;
}
