/** Named objects in a folder or in an S3 bucket. The classes of the S3 client load with the first {@code s3://}. */
@NullMarked
package dev.torc.objects;

import org.jspecify.annotations.NullMarked;
