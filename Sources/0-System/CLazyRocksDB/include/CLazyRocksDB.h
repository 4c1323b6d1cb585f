// This target declares nothing of its own: it defines functions that <rocksdb/c.h> declares.
