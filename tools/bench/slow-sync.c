// Simulates a slow disk for tools/bench/sync. Preloaded into a process, it adds SYNC_DELAY_MS to every sync. A lock makes the
// syncs of that process wait for each other, as they do on one disk.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

static pthread_mutex_t disk = PTHREAD_MUTEX_INITIALIZER;

static void wait_for_disk(void) {
  pthread_mutex_lock(&disk);
  usleep(atoi(getenv("SYNC_DELAY_MS")) * 1000);
  pthread_mutex_unlock(&disk);
}

int fsync(int file) {
  wait_for_disk();
  return ((int (*)(int))dlsym(RTLD_NEXT, "fsync"))(file);
}

int fdatasync(int file) {
  wait_for_disk();
  return ((int (*)(int))dlsym(RTLD_NEXT, "fdatasync"))(file);
}

int msync(void *address, size_t length, int flags) {
  wait_for_disk();
  return ((int (*)(void *, size_t, int))dlsym(RTLD_NEXT, "msync"))(address, length, flags);
}
