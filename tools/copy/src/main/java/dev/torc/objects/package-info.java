/** Named objects in a directory or S3 bucket. The S3 client is loaded only for {@code s3://}. */
@NullMarked
package dev.torc.objects;

import org.jspecify.annotations.NullMarked;
