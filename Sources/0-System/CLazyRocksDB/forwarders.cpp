// Defines the RocksDB functions that `Storage` calls, so that the library is loaded by the first call
// and not when the program starts. `clusterctl` needs RocksDB only for snapshots and recovery, and
// loading it would otherwise be the largest cost of every other command.
//
// If `Storage` calls a function that is missing below, the linker makes the program load RocksDB at
// startup again. That is slower but still correct, and a test in ProcessTests reports it.

#include <dlfcn.h>
#include <errno.h>
#include <rocksdb/c.h>
#include <rocksdb/version.h>
#include <stdio.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include <tuple>

#define QUOTED(text) #text
#define TEXT(number) QUOTED(number)

namespace {

[[noreturn]] void fail(const char *reason) {
  fprintf(stderr, "error: cannot load RocksDB, which this command needs: %s\n", reason);
  fprintf(stderr, "hint: install RocksDB %d.%d, or reinstall Carillon\n", ROCKSDB_MAJOR, ROCKSDB_MINOR);
  _exit(EX_UNAVAILABLE);
}

// The library's name includes the minor version if RocksDB was built with Make, but not with CMake.
// A library that exists but cannot be loaded is reported, and not replaced by another minor version.
void *load() {
  void *library = dlopen("librocksdb.so." TEXT(ROCKSDB_MAJOR) "." TEXT(ROCKSDB_MINOR), RTLD_NOW);
  if (library) return library;
  char reason[512];
  snprintf(reason, sizeof reason, "%s", dlerror());
  if (strstr(reason, strerror(ENOENT))) library = dlopen("librocksdb.so." TEXT(ROCKSDB_MAJOR), RTLD_NOW);
  if (!library) fail(reason);
  return library;
}

void *find(const char *name) {
  static void *const library = load();
  void *function = dlsym(library, name);
  if (!function) fail(dlerror());
  return function;
}

template <class Function>
struct Signature;

template <class Returned, class... Parameters>
struct Signature<Returned(Parameters...)> {
  using Result = Returned;
  template <size_t index>
  using Parameter = std::tuple_element_t<index, std::tuple<Parameters...>>;
};

}  // namespace

#define PARAMETER(name, index) Signature<decltype(name)>::Parameter<index> value##index
#define ARGUMENT(name, index) value##index

#define LIST_0(item, name)
#define LIST_1(item, name) item(name, 0)
#define LIST_2(item, name) LIST_1(item, name), item(name, 1)
#define LIST_3(item, name) LIST_2(item, name), item(name, 2)
#define LIST_4(item, name) LIST_3(item, name), item(name, 3)
#define LIST_5(item, name) LIST_4(item, name), item(name, 4)
#define LIST_6(item, name) LIST_5(item, name), item(name, 5)
#define LIST_7(item, name) LIST_6(item, name), item(name, 6)
#define LIST_8(item, name) LIST_7(item, name), item(name, 7)

// The types come from RocksDB's header, so a wrong number of parameters does not compile.
#define FORWARD(name, count)                                                         \
  extern "C" Signature<decltype(name)>::Result name(LIST_##count(PARAMETER, name)) { \
    static const auto function = reinterpret_cast<decltype(&name)>(find(#name));     \
    return function(LIST_##count(ARGUMENT, name));                                   \
  }

FORWARD(rocksdb_block_based_options_create, 0)
FORWARD(rocksdb_block_based_options_destroy, 1)
FORWARD(rocksdb_block_based_options_set_block_cache, 2)
FORWARD(rocksdb_block_based_options_set_cache_index_and_filter_blocks, 2)
FORWARD(rocksdb_block_based_options_set_filter_policy, 2)
FORWARD(rocksdb_block_based_options_set_format_version, 2)
FORWARD(rocksdb_block_based_options_set_index_type, 2)
FORWARD(rocksdb_block_based_options_set_partition_filters, 2)
FORWARD(rocksdb_block_based_options_set_pin_top_level_index_and_filter, 2)
FORWARD(rocksdb_cache_create_lru_opts, 1)
FORWARD(rocksdb_cache_destroy, 1)
FORWARD(rocksdb_checkpoint_create, 4)
FORWARD(rocksdb_checkpoint_object_create, 2)
FORWARD(rocksdb_checkpoint_object_destroy, 1)
FORWARD(rocksdb_close, 1)
FORWARD(rocksdb_compact_range_opt, 6)
FORWARD(rocksdb_compactionfilter_create, 4)
FORWARD(rocksdb_compactionfiltercontext_is_manual_compaction, 1)
FORWARD(rocksdb_compactionfilterfactory_create, 4)
FORWARD(rocksdb_compactoptions_create, 0)
FORWARD(rocksdb_compactoptions_destroy, 1)
FORWARD(rocksdb_compactoptions_set_bottommost_level_compaction, 2)
FORWARD(rocksdb_create_iterator, 2)
FORWARD(rocksdb_disable_manual_compaction, 1)
FORWARD(rocksdb_enable_manual_compaction, 1)
FORWARD(rocksdb_envoptions_create, 0)
FORWARD(rocksdb_envoptions_destroy, 1)
FORWARD(rocksdb_filterpolicy_create_bloom_full, 1)
FORWARD(rocksdb_flush, 3)
FORWARD(rocksdb_flushoptions_create, 0)
FORWARD(rocksdb_flushoptions_destroy, 1)
FORWARD(rocksdb_flushoptions_set_wait, 2)
FORWARD(rocksdb_free, 1)
FORWARD(rocksdb_get, 6)
FORWARD(rocksdb_get_options_from_string, 4)
FORWARD(rocksdb_get_pinned, 5)
FORWARD(rocksdb_ingest_external_file, 5)
FORWARD(rocksdb_ingestexternalfileoptions_create, 0)
FORWARD(rocksdb_ingestexternalfileoptions_destroy, 1)
FORWARD(rocksdb_ingestexternalfileoptions_set_move_files, 2)
FORWARD(rocksdb_iter_destroy, 1)
FORWARD(rocksdb_iter_get_error, 2)
FORWARD(rocksdb_iter_key, 2)
FORWARD(rocksdb_iter_next, 1)
FORWARD(rocksdb_iter_prev, 1)
FORWARD(rocksdb_iter_seek, 3)
FORWARD(rocksdb_iter_seek_to_first, 1)
FORWARD(rocksdb_iter_seek_to_last, 1)
FORWARD(rocksdb_iter_valid, 1)
FORWARD(rocksdb_iter_value, 2)
FORWARD(rocksdb_lru_cache_options_create, 0)
FORWARD(rocksdb_lru_cache_options_destroy, 1)
FORWARD(rocksdb_lru_cache_options_set_capacity, 2)
FORWARD(rocksdb_lru_cache_options_set_num_shard_bits, 2)
FORWARD(rocksdb_open, 3)
FORWARD(rocksdb_open_for_read_only, 4)
FORWARD(rocksdb_options_create, 0)
FORWARD(rocksdb_options_destroy, 1)
FORWARD(rocksdb_options_set_block_based_table_factory, 2)
FORWARD(rocksdb_options_set_bytes_per_sync, 2)
FORWARD(rocksdb_options_set_compaction_filter_factory, 2)
FORWARD(rocksdb_options_set_compression, 2)
FORWARD(rocksdb_options_set_create_if_missing, 2)
FORWARD(rocksdb_options_set_delete_obsolete_files_period_micros, 2)
FORWARD(rocksdb_options_set_disable_auto_compactions, 2)
FORWARD(rocksdb_options_set_info_log_level, 2)
FORWARD(rocksdb_options_set_keep_log_file_num, 2)
FORWARD(rocksdb_options_set_level0_file_num_compaction_trigger, 2)
FORWARD(rocksdb_options_set_level0_slowdown_writes_trigger, 2)
FORWARD(rocksdb_options_set_max_background_jobs, 2)
FORWARD(rocksdb_options_set_max_bytes_for_level_base, 2)
FORWARD(rocksdb_options_set_max_file_opening_threads, 2)
FORWARD(rocksdb_options_set_max_log_file_size, 2)
FORWARD(rocksdb_options_set_max_manifest_file_size, 2)
FORWARD(rocksdb_options_set_max_open_files, 2)
FORWARD(rocksdb_options_set_max_write_buffer_number, 2)
FORWARD(rocksdb_options_set_paranoid_checks, 2)
FORWARD(rocksdb_options_set_target_file_size_base, 2)
FORWARD(rocksdb_options_set_target_file_size_multiplier, 2)
FORWARD(rocksdb_options_set_write_buffer_size, 2)
FORWARD(rocksdb_pinnableslice_destroy, 1)
FORWARD(rocksdb_pinnableslice_value, 2)
FORWARD(rocksdb_property_int, 3)
FORWARD(rocksdb_property_value, 2)
FORWARD(rocksdb_readoptions_create, 0)
FORWARD(rocksdb_readoptions_destroy, 1)
FORWARD(rocksdb_readoptions_set_fill_cache, 2)
FORWARD(rocksdb_readoptions_set_iterate_lower_bound, 3)
FORWARD(rocksdb_readoptions_set_iterate_upper_bound, 3)
FORWARD(rocksdb_readoptions_set_verify_checksums, 2)
FORWARD(rocksdb_set_options, 5)
FORWARD(rocksdb_set_perf_level, 1)
FORWARD(rocksdb_sstfilewriter_create, 2)
FORWARD(rocksdb_sstfilewriter_delete, 4)
FORWARD(rocksdb_sstfilewriter_destroy, 1)
FORWARD(rocksdb_sstfilewriter_finish, 2)
FORWARD(rocksdb_sstfilewriter_open, 3)
FORWARD(rocksdb_sstfilewriter_put, 6)
FORWARD(rocksdb_write, 4)
FORWARD(rocksdb_writebatch_create, 0)
FORWARD(rocksdb_writebatch_delete, 3)
FORWARD(rocksdb_writebatch_delete_range, 5)
FORWARD(rocksdb_writebatch_destroy, 1)
FORWARD(rocksdb_writebatch_put, 5)
FORWARD(rocksdb_writeoptions_create, 0)
FORWARD(rocksdb_writeoptions_destroy, 1)
FORWARD(rocksdb_writeoptions_disable_WAL, 2)
