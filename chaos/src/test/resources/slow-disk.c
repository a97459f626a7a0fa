// With LD_PRELOAD, delays every sync while the working directory has a file named slow-disk.
#include <sys/syscall.h>
#include <unistd.h>

static int delayed(long call, int file) {
  if (access("slow-disk", F_OK) == 0) {
    usleep(150000);
  }
  return (int)syscall(call, file);
}

int fsync(int file) { return delayed(SYS_fsync, file); }

int fdatasync(int file) { return delayed(SYS_fdatasync, file); }
