/**
 * An application as teams write them, with nothing added for the sake of the starter. It uses only
 * released API, so that the same classes also run on the jars of the release.
 */
package io.memberlist.application.shop;
