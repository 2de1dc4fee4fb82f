// A library for LD_PRELOAD that makes every flush hang while the file in the variable HUNG_DISK exists.
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int flush(long call, int file) {
  while (access(getenv("HUNG_DISK"), F_OK) == 0) usleep(200000);
  return syscall(call, file);
}

int fsync(int file) { return flush(SYS_fsync, file); }
int fdatasync(int file) { return flush(SYS_fdatasync, file); }
