#include <archive.h>
#include <archive_entry.h>
#include <locale.h>

// libarchive returns names in the character set of the calling thread's locale, and a daemon has no
// locale. Between these two calls, names are UTF-8. The first returns the argument of the second.
static inline locale_t carillon_utf8_begin(void) {
  locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
  return utf8 ? uselocale(utf8) : (locale_t)0;
}

static inline void carillon_utf8_end(locale_t before) {
  if (!before) return;
  locale_t utf8 = uselocale(before);
  if (utf8 != before && utf8 != LC_GLOBAL_LOCALE) freelocale(utf8);
}
