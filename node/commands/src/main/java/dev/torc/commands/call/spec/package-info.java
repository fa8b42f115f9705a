/**
 * Command specs: arity, flags, key positions, ACL categories, tips, documentation. A command's handler is attached to
 * its spec in a {@link dev.torc.commands.call.spec.CommandTable}; a spec without a handler is an unknown command. Help
 * such as {@code CONFIG HELP} is generated from the specs.
 *
 * <p>There is one resource file per group ({@code string.specs}, {@code generic.specs} …).
 * {@code scripts/command-specs} takes the facts in it from a redis-server. It preserves the fields that we write:
 * {@code traits}, {@code databases}, {@code event}, {@code summary}, {@code complexity}, {@code history}, and what
 * replaces a deprecated command. A file opens with {@code group NAME}. Then each command is a block of lines, indented
 * by two spaces per level and closed by an empty line:
 *
 * <pre>
 * command set                        full name; a subcommand is "config|get" and follows its container
 *   arity -3                         with the name itself; negative: at least so many
 *   flags write denyoom              {@link dev.torc.commands.call.spec.CommandFlag}
 *   acl string                       {@link dev.torc.commands.call.spec.AclCategory}, without those that follow from flags
 *   tips nondeterministic_output     passed on as they stand
 *   key index 1 range 0 1 0 RW ...   {@link dev.torc.commands.call.spec.KeySpec}: begin_search, find_keys, flags
 *   traits no_values                 {@link dev.torc.commands.call.spec.Trait}
 *   databases 2 db                   arguments that name databases: by position, or behind a keyword
 *   event stores string set          {@link dev.torc.commands.call.spec.EventSpec}
 *   docs                             all below is read only when somebody asks for documentation
 *     summary Stores a string under a key
 *     since 1.0.0
 *     complexity O(1)
 *     flags deprecated
 *     deprecated 2.0.0 what replaces it
 *     history 2.6.12 what changed
 *     argument condition oneof optional since=2.6.12
 *       argument nx pure-token token=NX
 * </pre>
 *
 * <p>Versions are Redis's. A command or argument that Torc adds has Torc's version, written {@code torc-1.0.0}.
 */
@NullMarked
package dev.torc.commands.call.spec;

import org.jspecify.annotations.NullMarked;
