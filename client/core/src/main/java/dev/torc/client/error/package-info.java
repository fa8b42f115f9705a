/**
 * Exceptions, classified by how the caller should react. All are unchecked and extend
 * {@link dev.torc.client.error.TorcException}.
 *
 * <pre>
 * UnavailableException     nothing was done; the same call may be repeated
 * UnknownOutcomeException  it may have been done or not: read before you repeat what is not harmless twice
 * ServerException          the server has refused it; it will refuse it again
 * LoadException            the loader has failed; the cause says why
 * </pre>
 */
@NullMarked
package dev.torc.client.error;

import org.jspecify.annotations.NullMarked;
