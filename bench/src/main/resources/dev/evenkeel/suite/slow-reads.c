/* With LD_PRELOAD, delays every positional read by 1 ms while the file named by SLOW_READS exists. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

ssize_t pread64(int file, void *into, size_t bytes, off64_t offset) {
  const char *flag = getenv("SLOW_READS");
  if (flag != NULL && access(flag, F_OK) == 0) {
    usleep(1000);
  }
  return syscall(SYS_pread64, file, into, bytes, offset);
}

ssize_t pread(int file, void *into, size_t bytes, off_t offset) {
  return pread64(file, into, bytes, offset);
}
